import { readFile, rm, rmdir, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { parse } from "yaml";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { ignoringPartners } from "../../../dev/lab/partners/owner.js";
import { resolveStack } from "../../../src/operations/stack/locate.js";
import { openStack } from "../../../src/operations/stack/open.js";
import { seal } from "../../../src/protocols/exchange.js";
import { checkoutPath, root } from "../../../src/runtime/checkout.js";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import { onHost } from "../../e2e/support/hosts.js";
import type { LabStack } from "../../e2e/support/stack.js";
import { withAccepted } from "../../support/accepted.js";
import { connectToChain, type FiscoClientSettings, requireOneChain } from "../../support/load/fisco.js";
import { type Load, retryUntil } from "../../support/load/load.js";
import { type Episode, runEpisodes } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { artifactDirectory } from "../test-environment.js";
import { keepDown, maxGapSeconds } from "./episode.js";
import { requireDeclaredChain } from "./invariants.js";
import { type Owner, requireNoChanges, searchForKeys, withSecondStack } from "./owners.js";

const request = join(artifactDirectory, "request.json");
const invitation = join(artifactDirectory, "invitation.json");

/** The copies that `org import` writes, relative to the checkout. */
const imported = {
  request: "partners/faults-fisco-shop.json",
  invitation: "partners/faults-shop-invitation.json",
};

const founderNodes = ["node0", "node1", "node2", "node3", "node4"];

/** The names are those of the founder's nodes, as in any two stack files from `init`. */
const shop = { nodes: { node0: "f5", node1: { server: "f6", role: "observer" } } } as const;

/** Runs a command as a user would. @returns its exit status and its output */
async function run(stack: LabStack, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await stack.consortiumRaw(...args, ...stack.stackOptions);
  return `${stdout}${stderr}exit status ${code}`;
}

/** Exports a file from one stack and imports it into the other. */
async function send(from: LabStack, to: LabStack, file: string): Promise<void> {
  const { fingerprint } = await from.consortium<{ fingerprint: string }>(
    "org",
    "export",
    "shop",
    "--out",
    file,
  );
  await to.consortium("org", "import", file, "--fingerprint", fingerprint);
}

/** Connects to the agency's nodes with its own SDK certificate. */
async function connectToAgency(stack: LabStack) {
  const { networks } = (
    await openStack(await resolveStack({ cwd: stack.folder, stack: stack.name })).desired()
  ).plan;
  const { stdout } = await stack.pulumiUnlogged(
    "stack",
    "output",
    "--json",
    "--show-secrets",
    "--stack",
    stack.name,
  );
  return connectToChain({ ...JSON.parse(stdout), plan: networks.fisco } as FiscoClientSettings, "shop");
}

function episodes({ testEnv, findings }: ScenarioContext, agency: LabStack): Episode[] {
  const founder = testEnv.stack;
  const owners: [Owner, Owner] = [
    { stack: founder, hosts: ["f1", "f2", "f3", "f4"] },
    { stack: agency, hosts: ["f5", "f6"] },
  ];
  const expectOutput = async (stack: LabStack, command: string, ...texts: string[]) => {
    const output = await run(stack, ...command.split(" "));
    for (const text of texts) findings.expectOutput(output, text);
  };
  const expectHealthy = (stack: LabStack) =>
    retryUntil(Date.now() + 60_000, async () => {
      const output = await run(stack, "status");
      if (
        !output.includes("Chain: healthy: 5 of 5 sealers active") ||
        /waiting for|contact shop/.test(output)
      )
        throw new Error(`status of ${stack.name}: ${output}`);
    });
  const inFounderVolumes = (script: (container: string) => string) =>
    Promise.all(
      founderNodes.map(async (name) => {
        const { server, container, volumes } = await testEnv.service(name);
        await onHost(
          server,
          `set -e; cd "$(${volumeDirectory(volumes[0]?.name ?? "")})"; ${script(container)}`,
        );
      }),
    );
  const stopFounder = async () => {
    // The chain halts without two sealers, so that the agency then receives every committed block.
    for (const name of founderNodes.slice(0, 2)) await keepDown(testEnv, name);
    await pause(5000);
    for (const name of founderNodes.slice(2)) await keepDown(testEnv, name);
  };
  const list: Readonly<Record<string, (load: Load) => Promise<unknown>>> = {
    async "the agency creates its keys, and the founder imports its request"() {
      await agency.up();
      await expectOutput(agency, "status", "waiting for the founder's invitation");
      await send(agency, founder, request);
      findings.expectOutput((await testEnv.up("--skip-preview=false")).text, "waiting for shop/node0");
      await expectOutput(founder, "status", "waiting for shop");
    },
    async "the agency imports its invitation and starts its nodes"() {
      await send(founder, agency, invitation);
      await agency.up("--skip-preview=false");
      await expectOutput(agency, "status", "waiting for bank, insurer");
    },
    async "the founder adds them as observers, and promotes one"() {
      const before = await testEnv.containers();
      const { text } = await testEnv.up("--skip-preview=false");
      findings.expectOutput(text, "shop/node0: observer → sealer (block");
      findings.expect(
        JSON.stringify(before) === JSON.stringify(await testEnv.containers()),
        "a container changed",
      );
      for (const { stack } of owners) await expectHealthy(stack);
      await agency.consortium("ledger", "verify", "--write");
      await requireNoChanges(owners, findings);
    },
    async "each owner restarts its nodes"() {
      await agency.consortium("service", "restart", "node*", "--yes");
      await founder.consortium("service", "restart", "node0", "node1", "--yes");
    },
    async "the founder raises compatibility_version once the agency has confirmed its version"() {
      const { partners, version } = Object(
        parse(await readFile(founder.file, "utf8")).config["consortium:fisco"],
      );
      await testEnv.configurePermanently((config) =>
        Object.assign(config["consortium:fisco"], { compatibilityVersion: version }),
      );
      await testEnv.configure((config) => Object.assign(config["consortium:fisco"], { partners }));
      findings.expectOutput(await testEnv.pulumiError("up", "--yes"), `${founder.name}:partner-version`);
      const { text } = await withAccepted(founder.name, ["partner-version"], () => testEnv.up());
      findings.expectOutput(text, `→ ${version} (IRREVERSIBLE) (block`);
      await agency.consortium("ledger", "verify", "--write");
    },
    async "only its owner can replace a file"() {
      for (const [stack, copy] of [
        [founder, imported.request],
        [agency, imported.invitation],
      ] as const) {
        const { format, kind, created, expires, fingerprint, signature, ...content } = JSON.parse(
          await readFile(checkoutPath(copy), "utf8"),
        );
        const unsigned = join(stack.temporary, "unsigned.json");
        await writeFile(unsigned, JSON.stringify(seal(kind, content, new Date())));
        await expectOutput(stack, `org import ${unsigned} --dry-run`, "CA key has not signed it");
        await expectOutput(stack, `org import ${checkoutPath(copy)} --dry-run`, "without changes");
      }
    },
    async "while a sealer of one owner is down, the other cannot stop one"() {
      await keepDown(testEnv, "node3");
      await expectOutput(
        agency,
        "service restart node0 --yes",
        "3 of 5 sealers would be left",
        "exit status 1",
      );
      await expectOutput(
        agency,
        "network hibernate --yes",
        "the other owners would lose their quorum",
        "exit status 1",
      );
      await founder.consortium("service", "start", "--yes");
      await expectHealthy(agency);
      await agency.consortium("service", "stop", "node0", "--yes");
      await expectOutput(
        founder,
        "service restart node0 --yes",
        "3 of 5 sealers would be left",
        "exit status 1",
      );
      await agency.consortium("service", "start", "--yes");
      await expectHealthy(founder);
      await expectOutput(
        founder,
        "network hibernate --yes",
        "the other owners would lose their quorum",
        "exit status 1",
      );
      await expectOutput(founder, "certs rotate-ca --yes", "several owners cannot be rotated");
    },
    async "outage: the founder's nodes return to disk snapshots, and fetch the agency's later blocks"(load) {
      await inFounderVolumes((node) => `docker pause ${node}; cp -a . /tmp/${node}; docker unpause ${node}`);
      await load.waitForCommits(20, 180);
      await stopFounder();
      await inFounderVolumes(
        (node) => `find . -mindepth 1 -delete; cp -a /tmp/${node}/. .; rm -r /tmp/${node}`,
      );
      await agency.consortium("service", "stop", "node*", "--accept=outage", "--yes");
      await expectOutput(founder, "service start --yes", "is not connected to shop/node0", "exit status 1");
      findings.expectOutput(
        await testEnv.pulumiError("up", "--refresh", "--yes"),
        "is not connected to shop/node0",
      );
      // The agency's command starts its nodes, and then waits for the founder's.
      const started = run(agency, "service", "start", "--yes");
      await retryUntil(Date.now() + 120_000, () => testEnv.up("--refresh"));
      findings.expectOutput(await started, "exit status 0");
      await expectHealthy(founder);
    },
    async "outage: the founder starts its intact nodes while the agency is down"() {
      await stopFounder();
      await agency.consortium("service", "stop", "node*", "--accept=outage", "--yes");
      await ignoringPartners(founder.name, () => founder.consortium("service", "start", "--yes"));
      await agency.consortium("service", "start", "--yes");
      await expectHealthy(founder);
    },
    async "neither owner can destroy its stack"() {
      for (const { stack } of owners) {
        const { stdout } = await stack.pulumi(
          "destroy",
          "--yes",
          "--exclude-protected",
          "--stack",
          stack.name,
        );
        findings.expectOutput(stdout, `stack ${stack.name} shares a network with`);
      }
      await requireNoChanges(owners, findings);
    },
    async "the ledgers are compared, and the keys are searched for"() {
      const nodes = [...connectToChain(await testEnv.chain()), ...(await connectToAgency(agency))];
      const block = await requireOneChain(nodes, Date.now() + 60_000).finally(() => {
        for (const node of nodes) node.close();
      });
      findings.note(`all ${nodes.length} nodes of both owners have the same block ${block}`);
      await searchForKeys(owners[0], owners[1], [request, invitation], findings);
      await searchForKeys(owners[1], owners[0], [request, invitation], findings);
    },
    async "the founder removes the agency, and its old request does not bring it back"() {
      await testEnv.configure();
      await testEnv.up("--skip-preview=false");
      await expectOutput(
        founder,
        `org import ${request} --yes`,
        "was removed from the chain",
        "exit status 2",
      );
      const { fingerprint } = JSON.parse(await readFile(request, "utf8"));
      await testEnv.configure((config) => {
        config["consortium:fisco"].partners = { shop: { request: imported.request, fingerprint } };
      });
      findings.expectOutput(await testEnv.pulumiError("up", "--yes"), "was removed from the chain");
      await testEnv.configure();
      await agency.up("--expect-no-changes");
      await requireDeclaredChain(testEnv);
    },
  };
  return Object.entries(list).map(([title, work]) => ({
    title,
    ...(title.startsWith("outage") ? { interrupts: true } : { maxGapSeconds }),
    run: async (_stage, load) => void (await work(load)),
  }));
}

export const fiscoPartners: Scenario = {
  name: "fisco-partners",
  title:
    "an agency with its own stack joins a FISCO BCOS chain, both owners restart nodes, the founder raises the compatibility version, returns to disk snapshots, and removes it",
  holds:
    "no call fails while a quorum runs, the chain does not fork, waiting fails no update, neither stack undoes the other's changes or stops a sealer that the quorum needs, and no owner has the other's keys",
  starts: "nothing",
  testEnv: "fisco",
  run: (stage) =>
    withSecondStack("faults-shop", "examples/Pulumi.fisco3.yaml", async (agency) => {
      await stage.testEnv.configurePermanently((config) =>
        Object.assign(config["consortium:fisco"], { compatibilityVersion: "3.7.2" }),
      );
      await stage.testEnv.up();
      const { version } = (await stage.testEnv.chain()).plan;
      await agency.configure((config) => {
        config["consortium:inventory"] = relative(root, inventoryFile);
        delete config["consortium:images"]?.registry;
        config["consortium:fisco"] = { version, invitation: "pending", agencies: { shop } };
      });
      await runEpisodes("fisco-partners", stage, episodes(stage, agency));
    }).finally(async () => {
      await stage.testEnv.configure();
      for (const file of Object.values(imported)) await rm(checkoutPath(file), { force: true });
      // It stays if it has other files.
      await rmdir(checkoutPath("partners")).catch(() => {});
    }),
};
