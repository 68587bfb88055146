/** Runs in a copy of the checkout with the toy network type added. Prints each layer's output for a toy stack. */

import { loadQuorumProbe } from "../../../src/actions/probes.js";
import { loadAction } from "../../../src/actions/registry.js";
import { loadStack } from "../../../src/config/load.js";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { wavesOf } from "../../../src/topology/health/waves.js";
import { quorumRulesOf } from "../../../src/topology/networks.js";
import { flowsOutput } from "../../../src/topology/plan/flows.js";
import { checkStack } from "../../../src/topology/rules/check.js";
import { ruleGroups } from "../../../src/topology/rules/index.js";
import { runProgram } from "../../resources/program.js";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEexampleEXAMPLEexampleEXAMPLEexampleK";
const server = (address: string) => ({ address, hostKey, cpus: 4, memory: "4GiB", disk: "20GiB" });
const raw = {
  tier: "trial",
  servers: { a: server("198.51.100.1"), b: server("198.51.100.2") },
  images: { references: { toy: `registry.bank.internal/toy@sha256:${sha256("toy")}` } },
  toy: { members: { one: { server: "a" }, two: { server: "b" } } },
};

const { valid, findings } = checkStack(loadStack(raw, { stack: "toys", directory: process.cwd() }));
if (!valid) throw new Error(JSON.stringify(findings));
const { plan } = valid;
const registered = await runProgram("toys", raw);
process.stdout.write(
  JSON.stringify({
    findings: findings.map(({ path, rule }) => `${path} ${rule}`),
    rules: ruleGroups.some(({ title }) => title === "Toys"),
    services: plan.services.map(({ name, role }) => `${name} ${role}`),
    needs: plan.servers.map(({ needs }) => needs.memoryMiB),
    flows: flowsOutput(plan.flows).map(({ service, to, from }) => `${from.join(" ")} → ${to} ${service}`),
    waves: wavesOf(plan, plan.services).map(({ phase }) => phase),
    quorum: quorumRulesOf("toy").members,
    asked: await (await loadQuorumProbe("toy")).query({} as never, {} as never),
    step: await (await loadAction("toy:Greeting")).run({ name: "toys" }, {}, undefined, () => []),
    made: registered
      .filter(({ type }) => type.startsWith("consortium:toy") || /Container$/.test(type))
      .map(({ type, name }) => `${type} ${name}`)
      .sort(),
    steps: registered
      .filter(({ inputs, name }) => inputs.spec && /^toys?-/.test(name))
      .map(({ name }) => name)
      .sort(),
  }),
);
