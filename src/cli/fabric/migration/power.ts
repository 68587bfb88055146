import { limits } from "../../../runtime/limits.js";
import type { PlannedService } from "../../../topology/model/service.js";
import { wavesOf } from "../../../topology/waves.js";
import { killedExitCode, startWaves, stopWaves } from "../../operations/power.js";
import { type Migration, ordererQuorumOf } from "./migration.js";

const again = "run ./consortium migrate again to resume, or with --back to roll back";

/** Returns the orderers and, with Kafka ordering, the ZooKeeper servers and brokers. */
function orderingServices({ context }: Pick<Migration, "context">): PlannedService[] {
  return context.plan.services.filter(({ role }) => ["zookeeper", "kafka", "orderer"].includes(role));
}

/** Starts the original ordering service: any stopped ZooKeeper servers, brokers and orderers, in that order. */
export async function startSourceOrdering(migration: Migration): Promise<void> {
  const { context, logProgress } = migration;
  await startWaves(wavesOf(context.plan, orderingServices(migration)), context, logProgress, () => {}, {
    again,
  });
}

/** Starts only the orderers, and waits until every channel has a leader that is connected to all of them. */
export async function startTargetOrdering(migration: Migration): Promise<void> {
  const { context, target, logProgress } = migration;
  const waves = wavesOf(target, ordererQuorumOf(migration).members);
  await startWaves(waves, { ...context, plan: target }, logProgress, () => {}, { again });
}

/**
 * Stops the orderers, then the brokers, then ZooKeeper: an orderer must not have a block that Kafka has lost.
 * @returns the services that were killed after their stop timeout
 */
export async function stopOrdering(migration: Migration): Promise<string[]> {
  const { context, logProgress } = migration;
  const ended: string[] = [];
  await stopWaves(
    wavesOf(context.plan, orderingServices(migration)),
    context,
    logProgress,
    ({ service, exitCode }) => void (exitCode === killedExitCode && ended.push(service)),
  );
  return ended;
}

/**
 * Runs a script in parallel on every server that has volumes of the ordering service.
 * @param script builds the script from the names of that server's volumes
 * @returns the output by server
 */
export async function runOnOrderingVolumes(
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
        return [
          server.name,
          await context.connections.runAsRoot(server, what, script(volumes), limits.transferSeconds),
        ] as const;
      }),
  );
}
