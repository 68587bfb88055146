import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { changedContainers, onHosts } from "../../e2e/support/hosts.js";
import { organizationAdded, organizationRemoved } from "../changes.js";
import { kubectlInNamespace } from "../cluster.js";
import { type Edit, mychannelOf, organizationOf } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { artifactDirectory, type TestEnvironment } from "../test-environment.js";

/** Expects `work` to leave all containers and all resources in the state unchanged. */
async function withoutChanges(
  { testEnv, findings }: ScenarioContext,
  work: () => Promise<void>,
): Promise<void> {
  const resources = async () =>
    (await testEnv.state()).deployment?.resources
      ?.map(({ urn, id }) => `${urn} ${id}`)
      .sort()
      .join();
  const state = await resources();
  const containers = await testEnv.containers();
  await work();
  findings.expect(state === (await resources()), "a refused command changed the state");
  findings.expect(
    changedContainers(containers, await testEnv.containers()).length === 0,
    "a refused command changed containers",
  );
}

async function pulumi(testEnv: TestEnvironment, ...args: string[]): Promise<void> {
  const { code, stdout, stderr } = await testEnv.stack.pulumi(...args, "--stack", testEnv.stack.name);
  if (code !== 0) throw new Error(`pulumi ${args.join(" ")}: ${(stdout + stderr).slice(-2000)}`);
}

/** Exports the state. @returns a function that imports it again */
async function backup(testEnv: TestEnvironment, name: string): Promise<() => Promise<void>> {
  const file = join(artifactDirectory, `${testEnv.stack.name}-${name}.json`);
  await writeFile(file, JSON.stringify(await testEnv.state()), { mode: 0o600 });
  return () => pulumi(testEnv, "stack", "import", "--file", file);
}

const typos: Readonly<Record<string, Edit>> = {
  "organisation OrdererOrg cannot be renamed": (config) => {
    Object.assign(config["consortium:fabric"].ordering.organization ?? {}, { name: "OrdererOrgs" });
  },
  "the domain of organisation Org7 cannot change": (config) => {
    organizationOf(config, "Org7").domain = "org8.example.com";
  },
  "channel mychannel cannot be renamed": (config) => {
    config["consortium:fabric"].channels = { mychanel: mychannelOf(config) };
  },
  "the port of node orderer0.example.com cannot change": (config) => {
    config["consortium:fabric"].ordering.orderers.orderer0 = { server: "s1", port: 6050 };
  },
};

async function refusesTypos({ testEnv, findings }: ScenarioContext): Promise<void> {
  for (const [message, edit] of Object.entries(typos)) {
    await testEnv.configure(edit);
    findings.expectOutput(await testEnv.pulumiError("preview"), message);
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), message);
  }
  await testEnv.configure();
}

async function refusesStaleState({ testEnv, findings }: ScenarioContext): Promise<void> {
  findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "is stale");
  for (const command of [
    ["recover", "update"],
    ["network", "purge"],
    ["recover", "node", "orderer0.example.com", "--with-data"],
    ["recover", "server", "s2"],
    ["network", "migrate", "bft"],
    ["recover", "quorum", "--from", "orderer0.example.com"],
  ]) {
    const { code, stderr } = await testEnv.stack.consortiumRaw(
      ...command,
      "--yes",
      "--stack",
      testEnv.stack.name,
      ...testEnv.stack.stackOptions,
    );
    findings.expect(
      code === 1 && stderr.includes("is stale"),
      `${command[0]}: exit status ${code}: ${stderr}`,
    );
  }
}

/** Checks that `up --replace` and `drift` detect a stale state even if the stack file matches that state. */
async function refusesReplacements({ testEnv, findings }: ScenarioContext): Promise<void> {
  for (const urn of ["**::mychannel-config", `**::${testEnv.stack.name}-orderer0.example.com`])
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview", "--replace", urn), "is stale");
  const { code, stderr } = await testEnv.stack.tryConsortium("drift");
  findings.expect(code === 2 && stderr.includes("is stale"), `drift: exit status ${code}: ${stderr}`);
}

const staleState: Episode = {
  title:
    "an organisation is added; typos and an older state are then refused, and both recovery procedures are run",
  // A gateway may still choose the added organisation's peer while it is being removed.
  interrupts: true,
  async run(stage) {
    const { testEnv } = stage;
    const restoreOlder = await backup(testEnv, "older");
    await testEnv.configurePermanently((config) => {
      organizationAdded.edit(config);
      organizationOf(config, "Org7").peers = { peer0: "s2" };
    });
    await testEnv.up();
    const restoreNewest = await backup(testEnv, "newest");
    await withoutChanges(stage, () => refusesTypos(stage));

    await restoreOlder();
    await withoutChanges(stage, () => refusesStaleState(stage));
    await testEnv.configure(organizationRemoved.edit);
    await withoutChanges(stage, () => refusesReplacements(stage));
    await testEnv.configure();
    await restoreNewest();
    await testEnv.up("--expect-no-changes");

    await restoreOlder();
    await pulumi(testEnv, "refresh", "--yes", "--skip-preview");
    await testEnv.stack.consortium("recover", "update", "--accept=stale-state", "--dry-run");
    await testEnv.stack.consortium("recover", "update", "--accept=stale-state", "--yes");
    await testEnv.configurePermanently(organizationRemoved.edit);
    await testEnv.up();
    await testEnv.stack.consortium("recover", "update", "--dry-run");
  },
};

const targetedDestroy = (target: string): Episode & Pick<Scenario, "run"> => ({
  title: `pulumi destroy --target '${target}' --target-dependents, then pulumi up`,
  interrupts: true,
  async run({ testEnv, findings }: ScenarioContext) {
    const volumes = async () =>
      testEnv.hosts.length > 0
        ? JSON.stringify(await onHosts("docker volume ls -q --filter label=consortium.stack", testEnv.hosts))
        : kubectlInNamespace("get pvc --output=jsonpath={.items[*].metadata.uid}");
    const before = await volumes();
    const containers = await testEnv.containers();
    const teardown = testEnv.hosts.length > 0 ? "**::fabric-teardown" : "**::namespace-claim";
    findings.expectOutput(
      await testEnv.pulumiError("up", "--yes", "--skip-preview", "--replace", teardown),
      "would tear the network down",
    );
    await testEnv.destroyUnprotected("--target", target, "--target-dependents");
    if (before !== (await volumes())) throw new Error("the targeted destroy deleted volumes");
    const removed = changedContainers(containers, await testEnv.containers());
    findings.expect(
      removed.every((name) => containers[name]?.host === "s2"),
      `the targeted destroy removed ${removed.join(", ")}`,
    );
    await testEnv.up();
  },
});

const targeted = {
  title: "a part of the stack is destroyed with its dependents",
  holds: "every volume is retained, and the next update restores the network",
};

export const stateScenarios: readonly Scenario[] = [
  episodeScenario(
    {
      name: "stale-state",
      title: `${targeted.title}; names and a port are mistyped, and an older state is imported`,
      holds: `${targeted.holds}; with a stale state, commands fail before any change, and both recovery procedures work`,
      testEnv: "small",
    },
    [targetedDestroy("**::s2-prepare"), staleState],
  ),
  {
    ...targeted,
    name: "kubernetes-targeted-destroy",
    testEnv: "kubernetesSmall",
    starts: "network",
    // Runs without load, because the recreated load balancers get new addresses.
    run: (stage) => targetedDestroy("**::cluster").run(stage),
  },
];
