import { interactiveDialPolicy } from "./fail-fast-pool.js";
import { dial, type ExecResult, type SshTarget } from "./ssh/index.js";

/** A server to run a command on. */
export interface FleetServer {
  readonly name: string;
  readonly ssh: SshTarget;
}

/** The result of a command on one server. */
export type FleetResult =
  | { readonly server: string; readonly stdout: string }
  | { readonly server: string; readonly error: string };

/** Runs a command on all servers at the same time. A server that fails does not stop the others. */
export function runOnEveryServer(
  servers: readonly FleetServer[],
  commandFor: (server: FleetServer) => string,
): Promise<FleetResult[]> {
  return Promise.all(
    servers.map(async (server) => {
      try {
        const { code, stdout, stderr } = await onServer(server, commandFor(server));
        if (code === 0) return { server: server.name, stdout };
        return { server: server.name, error: `exit status ${code}: ${stderr.trim() || stdout.trim()}` };
      } catch (error) {
        return { server: server.name, error: error instanceof Error ? error.message : String(error) };
      }
    }),
  );
}

async function onServer({ ssh }: FleetServer, command: string): Promise<ExecResult> {
  const connection = await dial(ssh, interactiveDialPolicy);
  try {
    return await connection.exec(command);
  } finally {
    await connection.close();
  }
}

/** Returns one line for each server that was unreachable or where the command failed. */
export function fleetErrors(responses: readonly FleetResult[]): string[] {
  return responses.flatMap((response) =>
    "error" in response ? [`${response.server}: ${response.error}`] : [],
  );
}

/** Returns the lines that each server printed. */
export function fleetLines(
  responses: readonly FleetResult[],
): { readonly server: string; readonly line: string }[] {
  return responses.flatMap((response) =>
    "error" in response
      ? []
      : response.stdout
          .split("\n")
          .filter((line) => line !== "")
          .map((line) => ({ server: response.server, line })),
  );
}
