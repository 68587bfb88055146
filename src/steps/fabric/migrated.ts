import { ConnectionPool } from "../../runtime/connection-pool.js";
import { outputOf, rootShell } from "../../runtime/shell.js";
import { agreedRecord } from "../../topology/fabric/migration/phases.js";
import { targets } from "../../topology/fabric/migration/targets.js";
import type { Step } from "../step.js";
import { migrationRecord } from "./migration-record.js";
import type { MigratedSpec } from "./specs.js";

/** Verifies from the servers' records that the consensus was migrated, and prints the genesis settings' transition. */
export const migrated: Step<MigratedSpec> = {
  run: ({ stack, servers, way, transition }) =>
    ConnectionPool.during(async (connections) => {
      const found = await Promise.all(
        servers.map(async (server) => {
          const connection = await connections.to(server);
          const script = { stdin: migrationRecord.read(stack) };
          const result = await connection.exec(rootShell(server.ssh.user), script);
          return migrationRecord.parse(outputOf(server.name, "reading the migration record", result));
        }),
      );
      // A server that joins in this run belongs to no network yet.
      const own = found.flatMap(({ network, record }, index) =>
        network === undefined
          ? []
          : [[servers[index]?.name ?? "", record?.network === network ? record : undefined] as const],
      );
      const agreed = agreedRecord(way, way, Object.fromEntries(own));
      if ("refused" in agreed) throw new Error(`${stack}: ${agreed.refused}`);
      const { record } = agreed;
      if (record?.way === way && record.phase === "done") return { ...transition, at: record.since };
      throw new Error(
        `${stack} has not been migrated ${way} yet${record ? `, its migration is in phase ${record.phase}` : ""}; nothing was changed.\n` +
          `Next: revert the stack file, run ./consortium ${targets[way].verb}, then edit the stack file as instructed.`,
      );
    }),
};
