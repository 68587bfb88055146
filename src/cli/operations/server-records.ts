import { outputOf, rootShell } from "../../runtime/shell.js";
import { stepServer } from "../../steps/gates/member.js";
import type { RecordFound } from "../../steps/gates/server-record.js";
import { UsageError } from "../cli-command.js";
import type { CommandContext } from "./command-context.js";

/** A stack's network ID and that network's records. */
export interface NetworkRecords<Record> {
  /** The network that the servers are claimed for. */
  readonly network: string;
  readonly records: readonly Record[];
}

/** Combines the servers' records. @throws UsageError when they belong to no network, or to several */
export function mergeNetworkRecords<Record extends { readonly network: string }>(
  stack: string,
  found: readonly RecordFound<Record>[],
): NetworkRecords<Record> {
  const networks = [...new Set(found.flatMap(({ network }) => network ?? []))];
  const [network, ...others] = networks;
  if (network === undefined || others.length > 0)
    throw new UsageError(
      network === undefined
        ? `stack ${stack} is not deployed on any server; run pulumi up`
        : `the servers of stack ${stack} are claimed for several networks (${networks.join(", ")}); check that this is the right stack file`,
    );
  const records = found.flatMap(({ record }) => record ?? []).filter((record) => record.network === network);
  return { network, records };
}

/** Runs a script as root on all servers in parallel and returns the output of each. */
export function runOnAllServers(
  { plan, connections }: CommandContext,
  what: string,
  script: string,
): Promise<string[]> {
  return Promise.all(
    plan.servers.map(async (server) => {
      const connection = await connections.to(stepServer(server));
      const result = await connection.exec(rootShell(server.ssh.user), { stdin: script });
      return outputOf(server.name, what, result);
    }),
  );
}
