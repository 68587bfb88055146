import { copyVolume, dockerVolume } from "../../../actions/copy-volume.js";
import { tlsCertificate } from "../../../actions/gates/client-port.js";
import { gateMember, serverOf } from "../../../actions/gates/member.js";
import { conditionOf, joinConditions } from "../../../runtime/condition.js";
import { inParallel } from "../../../runtime/in-parallel.js";
import { noLimit } from "../../../runtime/limits.js";
import { asHost } from "../../../runtime/pod.js";
import { Deadline, pollUntil } from "../../../runtime/poll.js";
import { stateChange } from "../../../topology/fabric/changes/migration/changes.js";
import type { Phase } from "../../../topology/fabric/changes/migration/phases.js";
import { isShared } from "../../../topology/fabric/plan/partners.js";
import { highest } from "../../../topology/health/quorum/heights.js";
import type { Heights } from "../../../topology/health/quorum/rules.js";
import { wavesOf } from "../../../topology/health/waves.js";
import type { PlannedService } from "../../../topology/plan/model/service.js";
import { queryContainerStates } from "../../command-context.js";
import { queryHeights } from "../../inspect/heights.js";
import { killedExitCode, startWaves, stopWaves } from "../../power/power.js";
import { rollingRestart } from "../../power/rolling-restart.js";
import { backupName, createScript, freeSpaceScript, insufficientSpace, removeScript } from "./backups.js";
import { changeChannels, channelObstacles } from "./channels.js";
import { consensusChange } from "./consenters.js";
import {
  consensusTypes,
  listOrdererChannels,
  type Migration,
  ordererHeights,
  ordererQuorumOf,
} from "./migration.js";

const again = "run npx consortium network migrate again to resume, or with --back to roll back";

/** Returns the orderers and, with Kafka ordering, the ZooKeeper servers and brokers. */
function orderingServices({ context }: Pick<Migration, "context">): PlannedService[] {
  return context.plan.services.filter(({ role }) => ["zookeeper", "kafka", "orderer"].includes(role));
}

/** Starts the original ordering service: any stopped ZooKeeper servers, brokers and orderers, in that order. */
async function startSourceOrdering(migration: Migration): Promise<void> {
  const { context } = migration;
  const services = orderingServices(migration);
  const start = () => startWaves(wavesOf(context.plan, services), context, () => {}, { again });
  const { running } = await queryContainerStates(services, context);
  await start().catch(async (error: unknown) => {
    // Docker completes a stop that an interrupted run requested, so a running service may have been shutting down.
    if ((await queryContainerStates(running, context)).stopped.length === 0) throw error;
    await start();
  });
}

/** Starts only the orderers, and waits until every channel has a leader that is connected to all of them. */
async function startTargetOrdering(migration: Migration): Promise<void> {
  const { context, target } = migration;
  const waves = wavesOf(target, ordererQuorumOf(migration).members);
  await startWaves(waves, { ...context, plan: target }, () => {}, { again });
}

/**
 * Stops the orderers, then the brokers, then ZooKeeper. In this order, no orderer can have a block that Kafka lacks.
 * @returns the services that were killed after their stop timeout
 */
async function stopOrdering(migration: Migration): Promise<string[]> {
  const { context } = migration;
  const ended: string[] = [];
  await stopWaves(
    wavesOf(context.plan, orderingServices(migration)),
    context,
    ({ service, exitCode }) => void (exitCode === killedExitCode && ended.push(service)),
  );
  return ended;
}

/**
 * Runs a script in parallel on every server that has volumes of the ordering service.
 * @param script builds the script from the names of that server's volumes
 * @returns the output by server
 */
async function runOnOrderingVolumes(
  migration: Migration,
  what: string,
  script: (volumes: readonly string[]) => string,
): Promise<(readonly [server: string, printed: string])[]> {
  const { context } = migration;
  const services = orderingServices(migration);
  return Promise.all(
    context.plan.servers
      .filter(({ name }) => services.some(({ server }) => server === name))
      .map(async (server) => {
        const volumes = services
          .filter((service) => service.server === server.name)
          .flatMap((service) => service.volumes.map(({ name }) => name));
        const printed = await context.connections.runAsRoot(server, what, script(volumes), noLimit);
        return [server.name, printed] as const;
      }),
  );
}

const concurrentCopies = 8;

/** Opens each volume of the ordering service with its backup. @throws Error if any is missing */
function openBackups({ context, direction }: Migration) {
  return Promise.all(
    orderingServices({ context }).flatMap((service) =>
      service.volumes.map(async ({ name }) => {
        const open = (volume: string) =>
          dockerVolume(asHost(serverOf(context.plan, service)), volume, context.connections);
        return { volume: await open(name), backup: await open(backupName(name, direction)) };
      }),
    ),
  );
}

/** Timeout for peers to receive the blocks of the migration. */
const deliverSeconds = 300;

/** The implementation of each phase. Every phase can be repeated after an interruption. */
export const phaseHandlers: Readonly<Record<Phase, (migration: Migration) => Promise<void>>> = {
  maintenance: (migration) => setChannelState(migration, "before", "maintenance"),

  async copy(migration) {
    // Start the services first, so that a broker that was killed repairs its log before the backup.
    await startSourceOrdering(migration);
    const ended = await stopOrdering(migration);
    if (ended.length > 0)
      throw new Error(
        `${ended.join(", ")} did not stop in time and had to be killed, so some data may not be on disk. Run the command again`,
      );
    const { context, network, direction } = migration;
    await runOnOrderingVolumes(migration, "backing up the volumes", (volumes) =>
      createScript({ stack: context.plan.stack, network, direction, volumes }),
    );
    await inParallel(concurrentCopies, await openBackups(migration), ({ volume, backup }) =>
      copyVolume(volume, backup, "delete"),
    );
  },

  start: startSourceOrdering,

  async type(migration) {
    const change = await consensusChange(migration);
    await changeChannels(migration, await listOrdererChannels(migration), change, {
      type: consensusTypes(migration).after,
      state: "maintenance",
    });
  },

  async switch(migration) {
    await stopOrdering(migration);
    await startTargetOrdering(migration);
  },

  async try(migration) {
    const [first] = await listOrdererChannels(migration);
    if (first !== undefined) await setChannelState(migration, "after", "normal", [first]);
  },

  open: (migration) => setChannelState(migration, "after", "normal"),

  async deliver(migration) {
    const { context, target } = migration;
    const goal = [...(await ordererHeights(migration)).values()].reduce<Heights>(highest, {});
    const joined = target.networks.fabric.channels.flatMap(({ name, peers }) =>
      peers.filter((peer) => !migration.skipped?.includes(peer)).map((peer) => ({ peer, channel: name })),
    );
    await pollUntil(
      new Deadline(deliverSeconds),
      "every peer to have the blocks of its channels",
      async () => {
        const heights = await queryHeights({ ...context, plan: target });
        const behind = joined.filter(
          ({ peer, channel }) => (heights[peer]?.[channel] ?? 0) < (goal[channel] ?? 0),
        );
        const names = behind.map(({ peer, channel }) =>
          conditionOf(`${peer} in ${channel}: `, {
            at: heights[peer]?.[channel] ?? 0,
            of: goal[channel] ?? 0,
          }),
        );
        const remedy = ". To rebuild a peer after the migration, pass --accept unread-ledger:PEER";
        return names.length === 0
          ? { done: true }
          : { observed: conditionOf(joinConditions(names, "; "), remedy) };
      },
    );
  },

  async peers(migration) {
    const { context, target } = migration;
    const peers = target.services.filter(
      ({ name, role }) => role === "peer" && !migration.skipped?.includes(name),
    );
    await rollingRestart(wavesOf(target, peers), { ...context, plan: target }, () => {});
  },

  async restore(migration) {
    await stopOrdering(migration);
    await inParallel(concurrentCopies, await openBackups(migration), ({ volume, backup }) =>
      copyVolume(backup, volume, "delete"),
    );
  },

  reopen: (migration) => setChannelState(migration, "before", "normal"),
};

/** Removes the backups, which are not needed after the migration. */
export async function removeBackups(migration: Migration): Promise<void> {
  await runOnOrderingVolumes(migration, "removing the backups", (volumes) =>
    removeScript({ direction: migration.direction, volumes }),
  );
}

/**
 * Moves channels into or out of maintenance mode.
 * @param consensus which consensus type the channels must report
 * @param channels default: all channels on the orderers
 */
async function setChannelState(
  migration: Migration,
  consensus: "before" | "after",
  state: "normal" | "maintenance",
  channels?: readonly string[],
): Promise<void> {
  const chosen = channels ?? (await listOrdererChannels(migration));
  const type = consensusTypes(migration)[consensus];
  await changeChannels(migration, chosen, (present) => stateChange(present, state), { type, state });
}

/** Returns the obstacles to starting a migration. */
export async function findMigrationObstacles(migration: Migration): Promise<string[]> {
  const { context, target } = migration;
  const shared = target.networks.fabric.channels.filter(isShared).map(({ name }) => name);
  if (shared.length > 0) return [`a migration cannot coordinate the other owners of ${shared.join(", ")}`];
  const { running } = await queryContainerStates(context.plan.services, context);
  const down = context.plan.services.filter((service) => !running.includes(service));
  if (down.length > 0) return [`not running: ${down.map(({ name }) => name).join(", ")}`];
  // `pulumi up` cannot renew certificates during a migration.
  const renewBeforeMs = target.networks.fabric.certificates.renewBeforeHours * 3_600_000;
  for (const orderer of context.plan.services.filter(({ role }) => role === "orderer")) {
    const member = gateMember(orderer, serverOf(context.plan, orderer));
    const expires = new Date((await tlsCertificate(await context.runtime.to(member), member)).validTo);
    if (expires.getTime() < Date.now() + renewBeforeMs)
      return [`the certificate of ${orderer.name} is due for renewal: run pulumi up first`];
  }
  const before = context.plan.networks.fabric?.ordering.endpoints ?? {};
  const moved = Object.entries(target.networks.fabric.ordering.endpoints)
    .filter(([name, { port }]) => before[name]?.port !== port)
    .map(
      ([name, { port }]) =>
        `${name} would listen on port ${port} after the migration; set its current port explicitly in the stack file`,
    );
  const diskSpace = await runOnOrderingVolumes(migration, "checking free disk space", (volumes) =>
    freeSpaceScript({ volumes }),
  );
  const full = diskSpace.flatMap(([server, printed]) => insufficientSpace(server, printed) ?? []);
  const channels = await listOrdererChannels(migration);
  const change = await consensusChange(migration);
  const channelProblems = await Promise.all(
    channels.map((channel) => channelObstacles(migration, channel, change)),
  );
  return [...moved, ...full, ...channelProblems.flat()];
}
