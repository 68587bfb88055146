import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { changed, onHosts } from "../../test/e2e/support/hosts.js";
import { type Bed, recordFolder } from "../bed.js";
import { organizationAdded, organizationRemoved } from "../changes.js";
import { inNamespace } from "../cluster.js";
import { type Edit, mychannelOf, organizationOf } from "../edits.js";
import { type Episode, inEpisodes } from "../episodes.js";
import type { Stage, Trial } from "../trial.js";

/** Expects `work` to leave all containers and all resources in the state unchanged. */
async function withoutChanges({ bed, findings }: Stage, work: () => Promise<void>): Promise<void> {
  const resources = async () =>
    (await bed.state()).deployment?.resources
      ?.map(({ urn, id }) => `${urn} ${id}`)
      .sort()
      .join();
  const [state, containers] = [await resources(), await bed.containers()];
  await work();
  findings.expect(state === (await resources()), "a refused command changed the state");
  findings.expect(
    changed(containers, await bed.containers()).length === 0,
    "a refused command changed containers",
  );
}

async function pulumi(bed: Bed, ...args: string[]): Promise<void> {
  const { code, stdout, stderr } = await bed.stack.pulumi(...args, "--stack", bed.stack.name);
  if (code !== 0) throw new Error(`pulumi ${args.join(" ")}: ${(stdout + stderr).slice(-2000)}`);
}

/** Exports the state. @returns a function that imports it again */
async function backup(bed: Bed, name: string): Promise<() => Promise<void>> {
  const file = join(recordFolder, `${bed.stack.name}-${name}.json`);
  await writeFile(file, JSON.stringify(await bed.state()), { mode: 0o600 });
  return () => pulumi(bed, "stack", "import", "--file", file);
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

async function refusesTypos({ bed, findings }: Stage): Promise<void> {
  for (const [message, edit] of Object.entries(typos)) {
    await bed.configure(edit);
    findings.expectSaid(await bed.refusal("preview"), message);
    findings.expectSaid(await bed.refusal("up", "--skip-preview"), message);
  }
  await bed.configure();
}

async function refusesStaleState({ bed, findings }: Stage): Promise<void> {
  findings.expectSaid(await bed.refusal("up", "--skip-preview"), "is stale");
  const onServers =
    bed.hosts.length > 0
      ? [
          ["forget", "s2"],
          ["migrate", "bft"],
          ["recover-quorum", "--from", "orderer0.example.com"],
        ]
      : [];
  for (const command of [
    ["repair"],
    ["purge"],
    ["replace", "orderer0.example.com", "--with-data"],
    ...onServers,
  ]) {
    const { code, stderr } = await bed.stack.verb(
      ...command,
      "--yes",
      "--stack",
      bed.stack.name,
      ...bed.stack.chosen,
    );
    findings.expect(
      code === 1 && stderr.includes("is stale"),
      `${command[0]}: exit status ${code}: ${stderr}`,
    );
  }
}

/** With the stack file that belongs to the stale state, the plan is unchanged. */
async function refusesReplacements({ bed, findings }: Stage): Promise<void> {
  const member = bed.hosts.length > 0 ? [`**::${bed.stack.name}-orderer0.example.com`] : [];
  for (const urn of ["**::mychannel-config", ...member])
    findings.expectSaid(await bed.refusal("up", "--skip-preview", "--replace", urn), "is stale");
  const { code, stderr } = await bed.stack.ask("drift");
  findings.expect(code === 2 && stderr.includes("is stale"), `drift: exit status ${code}: ${stderr}`);
}

const staleState: Episode = {
  title: "an organisation is added; then typos, an older state, and both recoveries",
  // A gateway may still choose the added organisation's peer while it is being removed.
  interrupts: true,
  async run(stage) {
    const { bed } = stage;
    const restoreOlder = await backup(bed, "older");
    await bed.change((config) => {
      organizationAdded.edit(config);
      organizationOf(config, "Org7").peers = { peer0: "s2" };
    });
    await bed.up();
    const restoreNewest = await backup(bed, "newest");
    await withoutChanges(stage, () => refusesTypos(stage));

    await restoreOlder();
    await withoutChanges(stage, () => refusesStaleState(stage));
    await bed.configure(organizationRemoved.edit);
    await withoutChanges(stage, () => refusesReplacements(stage));
    await bed.configure();
    await restoreNewest();
    await bed.up("--expect-no-changes");

    await restoreOlder();
    await pulumi(bed, "refresh", "--yes", "--skip-preview");
    await bed.stack.consortium("repair", "--accept-stale-state", "--dry-run");
    await bed.stack.consortium("repair", "--accept-stale-state", "--yes");
    await bed.change(organizationRemoved.edit);
    await bed.up();
    await bed.stack.consortium("repair", "--dry-run");
  },
};

const targetedDestroy = (target: string): Episode & Pick<Trial, "run"> => ({
  title: `pulumi destroy --target '${target}' --target-dependents, then pulumi up`,
  interrupts: true,
  async run({ bed, findings }: Stage) {
    const volumes = async () =>
      bed.hosts.length > 0
        ? JSON.stringify(await onHosts("docker volume ls -q --filter label=consortium.stack", bed.hosts))
        : inNamespace("get pvc --output=jsonpath={.items[*].metadata.uid}");
    const [before, containers] = [await volumes(), await bed.containers()];
    const teardown = bed.hosts.length > 0 ? "**::fabric-teardown" : "**::namespace-claim";
    findings.expectSaid(
      await bed.refusal("up", "--yes", "--skip-preview", "--replace", teardown),
      "would tear the network down",
    );
    await bed.down("--target", target, "--target-dependents");
    if (before !== (await volumes())) throw new Error("the targeted destroy deleted volumes");
    const removed = changed(containers, await bed.containers());
    findings.expect(
      removed.every((name) => containers[name]?.host === "s2"),
      `it removed ${removed.join(", ")}`,
    );
    await bed.up();
  },
});

const stale = {
  title: "names and a port are mistyped, and an older state is imported",
  holds: "up and the destructive commands refuse before any change; both documented recoveries work",
};
const targeted = {
  title: "a part of the stack is destroyed with its dependents",
  holds: "every volume is retained, and the next update restores the network",
};

export const stateScenarios: readonly Trial[] = [
  inEpisodes({ ...targeted, name: "targeted-destroy", bed: "small" }, [targetedDestroy("**::s2-prepare")]),
  inEpisodes({ ...stale, name: "stale-state", bed: "small" }, [staleState]),
  {
    ...targeted,
    name: "kubernetes-targeted-destroy",
    bed: "kubernetesSmall",
    starts: "network",
    // Runs without load, because the recreated load balancers get new addresses.
    run: (stage) => targetedDestroy("**::cluster").run(stage),
  },
  inEpisodes({ ...stale, name: "kubernetes-stale-state", bed: "kubernetesSmall" }, [staleState]),
];
