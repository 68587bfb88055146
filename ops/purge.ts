import type { Command } from "commander";
import type { FleetServer } from "../hosts/fleet.js";
import { leaveNamespace } from "../steps/kubernetes/namespace.js";
import { type ClusterPlan, hasCluster } from "../topology/model/plan.js";
import { confirm } from "./confirm.js";
import { currentState } from "./current-state.js";
import { objectsOf } from "./kubernetes/labelled.js";
import { bridgesOf, containersOf, removeLabelled, volumesOf } from "./labelled.js";
import { type Leftovers, leftovers } from "./leftovers.js";
import { orphans } from "./orphans.js";
import { placeOf, planOf, type StackPlace, serversOf } from "./place.js";
import { runPulumi } from "./pulumi.js";
import { recordEvent } from "./record-event.js";
import { nameIn, networkOf, type StateExport } from "./state.js";
import type { Finish, Verb } from "./verb.js";

const details = `
The way to the end of a stack with consortium:data: keep, whose volumes, keys and genesis block are protected:

  pulumi destroy --exclude-protected --stack prod    takes down everything that runs
  ./consortium purge --stack prod                    removes what was kept, for good

Lists the volumes on every server and asks for the stack's name before it removes them, lifts the protection in the
state and destroys the rest of the stack. There is no way back: ledgers and keys are gone. It refuses while a
container of the stack exists, and leaves volumes that belong to another network. It also looks at servers of the file
that run nothing any more, such as the brokers' after a migration to Raft.

Examples:
  ./consortium purge --stack prod
  ./consortium purge --stack prod --file stacks/Pulumi.prod.yaml --yes

Exit status: 0 done, 1 refused, 2 a server or the state could not be asked.`;

/** Options of the verb as commander gives them. */
interface PurgeOptions {
  readonly stack: string;
  readonly file?: string;
  readonly yes?: true;
}

export const purge: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("purge")
      .summary("remove the data that a destroyed stack has kept")
      .description("Remove the data and keys that a destroyed stack has kept. There is no way back.")
      .requiredOption("--stack <name>", "the stack whose data is to go")
      .option("--file <file>", "its stack file (default: Pulumi.<stack>.yaml)")
      .option("--yes", "do not ask")
      .addHelpText("after", details)
      .action(async (options: PurgeOptions) => {
        const place = await placeOf(options);
        const plan = await planOf(place);
        const state = await currentState(place, plan);
        const { decision, remove } = await (hasCluster(plan)
          ? keptInCluster(plan, state)
          : keptOnServers(place, state));
        process.stderr.write(intentOf(place, decision));
        if (decision.kind === "refuse") return finish(1);
        if (!options.yes && !(await confirm("Type the stack's name to remove all this:", place.label)))
          return finish(1);

        const removed = [...decision.volumes, ...decision.bridges].map(
          ({ server, name }) => `${server}/${name}`,
        );
        await recordEvent(place, { verb: "purge", arguments: { removed } }, async () => {
          await remove(decision);
          await destroyTheRest(place);
          return 0;
        });
        process.stdout.write(`${place.stack} is gone\n`);
      });
  },
};

/** What a destroyed stack has kept, and how to remove it. */
interface Kept {
  readonly decision: Leftovers;
  remove(decided: Extract<Leftovers, { kind: "purge" }>): Promise<unknown>;
}

async function keptOnServers(place: StackPlace, state: StateExport): Promise<Kept> {
  const { used, spare } = await serversOf(place);
  const servers = [...used, ...(await withVolumes(place.label, spare))];
  const [containers, volumes, bridges] = await Promise.all([
    containersOf(place.label, servers),
    volumesOf(place.label, servers),
    bridgesOf(place.label, servers),
  ]);
  return {
    // Docker networks that the state knows are removed with the state.
    decision: leftovers(
      networkOf(state),
      containers,
      volumes,
      orphans(state, "network", bridges).remove,
      workloadsIn(state),
    ),
    async remove(decided) {
      await removeLabelled("volume", decided.volumes, servers);
      await removeLabelled("network", decided.bridges, servers);
    },
  };
}

async function keptInCluster(plan: ClusterPlan, state: StateExport): Promise<Kept> {
  const { target: cluster, createNamespace } = plan.cluster;
  const network = networkOf(state);
  const [workloads, claims] = await Promise.all([
    objectsOf(plan, "StatefulSet", "Deployment"),
    objectsOf(plan, "PersistentVolumeClaim"),
  ]);
  if (createNamespace)
    process.stderr.write(`namespace ${cluster.namespace} goes with the data, and so does all else in it\n`);
  return {
    decision: leftovers(network, workloads, claims, [], workloadsIn(state)),
    remove: async () =>
      network &&
      leaveNamespace.run({ cluster, stack: plan.stack, network, data: "delete", createNamespace }, {}),
  };
}

function workloadsIn({ deployment }: StateExport): string[] {
  return (deployment?.resources ?? [])
    .filter(({ type }) => /^(docker:.*:Container|kubernetes:.*:(StatefulSet|Deployment))$/.test(type))
    .map(({ urn }) => nameIn(urn));
}

/** Those of the spare servers that still hold volumes of the stack. One that cannot be asked is named and left out. */
async function withVolumes(stack: string, spare: readonly FleetServer[]): Promise<FleetServer[]> {
  const found = spare.map(async (server) => {
    const volumes = await volumesOf(stack, [server]).catch(() => undefined);
    if (!volumes)
      process.stderr.write(`warning: ${server.name} runs nothing and cannot be asked; volumes on it stay\n`);
    return volumes?.length ? [server] : [];
  });
  return (await Promise.all(found)).flat();
}

/** What the verb is about to do, or why not, for people. */
export function intentOf({ stack, label }: Pick<StackPlace, "stack" | "label">, decision: Leftovers): string {
  if (decision.kind === "refuse")
    return [
      `stack ${stack} is not purged:`,
      ...decision.reasons.map((reason) => `  ${reason}`),
      `First take down what runs: pulumi destroy --exclude-protected --stack ${label}`,
      "",
    ].join("\n");
  const { volumes, bridges, others } = decision;
  return [
    `stack ${stack}:`,
    ...volumes.map(({ server, name }) => `  remove volume ${name} on ${server}`),
    ...bridges.map(({ server, name }) => `  remove Docker network ${name} on ${server}`),
    ...(volumes.length === 0 ? ["  no volume to remove"] : []),
    ...others.map(
      ({ server, name, network }) =>
        `  leave volume ${name} on ${server}: it belongs to ${network === undefined ? "no network" : `network ${network}`}`,
    ),
    "  lift the protection of everything in its state, keys and genesis block included, and destroy it",
    "",
  ].join("\n");
}

async function destroyTheRest({ stack, folder }: StackPlace): Promise<void> {
  const onLine = (line: string) => process.stderr.write(`  ${line}\n`);
  await runPulumi(["state", "unprotect", "--all", "--yes", "--non-interactive"], { stack, folder });
  await runPulumi(["destroy", "--yes", "--non-interactive", "--suppress-outputs"], { stack, folder, onLine });
}
