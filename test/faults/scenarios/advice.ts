/** Faults whose obvious remedy loses data or a node, with the commands that the product recommends instead. */

import { setTimeout as pause } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { onHost } from "../../e2e/support/hosts.js";
import { retryUntil } from "../../support/load/load.js";
import { mychannelOf, withMycc } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { withBackups } from "./backup-steps.js";
import { queryCouchdb } from "./couchdb.js";

const orderer = "orderer0.example.com";
const peer = "bar.org5.example.com";

/** Waits for a report of `status` that has these words. */
async function statusWith({ testEnv }: ScenarioContext, words: string): Promise<StatusReport> {
  let printed = "";
  await retryUntil(Date.now() + 120_000, async () => {
    printed = (await testEnv.stack.tryConsortium("status")).stdout;
    if (!printed.includes(words)) throw new Error(`status lacks "${words}": ${printed.slice(-3000)}`);
  });
  return JSON.parse(printed);
}

async function expectHealthy(stage: ScenarioContext): Promise<void> {
  await statusWith(stage, '"healthy": true');
  await stage.testEnv.stack.consortium("ledger", "verify", "--write", "--org", "Org5");
}

/** Runs the first command that a report recommends, which must be the expected one. */
async function follow(stage: ScenarioContext, { next = [] }: StatusReport, expected: string): Promise<void> {
  const { stack } = stage.testEnv;
  if (next[0] !== `npx consortium ${expected} --stack ${stack.name}`)
    throw new Error(`status recommends [${next.join("; ")}] instead of ${expected}`);
  const begun = Date.now();
  await stack.consortium(...expected.split(" "), "--yes");
  stage.findings.note(`${expected}: ${Math.round((Date.now() - begun) / 1000)} s`);
  await expectHealthy(stage);
}

async function corruptIndex(stage: ScenarioContext, name: string): Promise<void> {
  const { server, container, volumes } = await stage.testEnv.service(name);
  await onHost(
    server,
    `set -e; docker stop ${container}
index=$(find "$(${volumeDirectory(volumes[0]?.name ?? "")})" -type d -name index)
: >"$index/$(cat "$index/CURRENT")"
docker start ${container}`,
  );
  await follow(stage, await statusWith(stage, "--rebuild-state"), `service restart ${name} --rebuild-state`);
}

/** A peer that has lost a key finds a conflict in the next transaction that reads it. */
async function validateDifferently(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  await stack.consortium("service", "stop", peer, "--yes");
  const { _rev } = JSON.parse(await queryCouchdb(testEnv, "GET", "/mychannel_mycc/B"));
  await queryCouchdb(testEnv, "DELETE", `/mychannel_mycc/B?rev=${_rev}`);
  const transfer = () =>
    stack.consortium<{ block: number }>("chaincode", "invoke", "mycc", "invoke", "A", "B", "1");
  const { block } = await transfer();
  await transfer();
  await stack.consortium("service", "start", peer, "--yes");

  const report = await statusWith(stage, "the states differ");
  const { code, stdout, stderr } = await stack.tryConsortium("ledger", "verify");
  findings.expect(!report.healthy && code === 1, `healthy: ${report.healthy}; ledger verify: ${code}`);
  const named = new RegExp(`transaction \\w{64} in block ${block} is [^"]*MVCC_READ_CONFLICT at ${peer}`);
  for (const text of [JSON.stringify(report.findings), stdout + stderr])
    findings.expect(named.test(text), `the first transaction is not named: ${text.slice(-1500)}`);

  // docs/recovery/fork.md.
  await stack.consortium("recover", "node", peer, "--with-data", "--yes");
  await expectHealthy(stage);
  findings.note(
    `status and ledger verify named block ${block}; recover node --with-data made the peers agree`,
  );
}

const stopping = [
  ["backup", "create"],
  ["service", "stop", orderer],
  ["service", "restart", orderer],
  ["service", "restart", peer, "--rebuild-state"],
  ["network", "hibernate"],
];

async function expire(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  await testEnv.configure((config) => {
    config["consortium:fabric"].certificates = { duration: "150s" };
  });
  await testEnv.up();
  const listed = await stack.consortium<{ name: string; notAfter: string }[]>("certs", "list");
  // The list also has the CAs, and the certificates that were replaced.
  const short = listed.filter(({ notAfter }) => Date.parse(notAfter) < Date.now() + 150_000);
  if (short.every(({ name }) => name !== orderer)) throw new Error(`${orderer} has no short certificate`);
  await pause(Math.max(0, ...short.map(({ notAfter }) => Date.parse(notAfter) + 2000 - Date.now())));

  const started = () =>
    Promise.all(
      testEnv.hosts.map((host) =>
        onHost(host, "docker inspect -f '{{.Name}} {{.State.StartedAt}}' $(docker ps -q)"),
      ),
    );
  const before = await started();
  for (const command of stopping) {
    const { code, stdout, stderr } = await stack.tryConsortium(...command, "--yes");
    // The backup is partial: it has only the state and the project.
    findings.expect(code === (command[0] === "backup" ? 3 : 1), `${command.join(" ")}: exit status ${code}`);
    findings.expectOutput(stdout + stderr, "run pulumi up, which renews it");
    if (!isDeepStrictEqual(await started(), before)) throw new Error(`${command.join(" ")} stopped a node`);
  }
  const { next = [] } = await statusWith(stage, "certificate-rejected");
  findings.expect(next[0] === `pulumi up --stack ${stack.name}`, `status recommends ${next.join("; ")}`);
  await testEnv.configure();
  await testEnv.up();
  await stack.consortium("backup", "create", "--yes");
  await expectHealthy(stage);
  findings.note(
    `${stopping.length} commands stopped no expired node; one pulumi up renewed the certificates`,
  );
}

export const adviceFollowed: Scenario = {
  name: "advice-followed",
  title:
    "the block indexes of a peer and of the only orderer are corrupt, a peer validates differently, and all certificates expire",
  holds:
    "no ledger is deleted for an index; the first differing transaction is named; no command stops an expired node; the remedies lead to health",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    await ensureImages("couchdb", findings.logProgress);
    await testEnv.configurePermanently((config) => {
      const fabric = config["consortium:fabric"];
      fabric.ordering.orderers = { orderer0: "s1" };
      fabric.organizations = {
        Org5: { domain: "org5.example.com", peers: { foo27: "s1", bar: "s2" }, stateDatabase: "couchdb" },
      };
      mychannelOf(config).organizations = ["Org5"];
      withMycc({ policy: "OR('Org5MSP.peer')" })(config);
    });
    await testEnv.up();
    for (const name of [peer, orderer]) await corruptIndex(stage, name);
    await validateDifferently(stage);
    await withBackups(stage, () => expire(stage));
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};
