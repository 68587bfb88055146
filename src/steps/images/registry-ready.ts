import { limits } from "../../runtime/limits.js";
import { poll, TimeoutError } from "../../runtime/poll.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { type Connection, commandLine } from "../../runtime/ssh/index.js";
import type { Step } from "../step.js";
import { withRegistry } from "./connect.js";
import type { RegistryClient } from "./registry-client.js";
import type { RegistryReadySpec, RegistrySecrets } from "./specs.js";

/** Waits until the registry responds over TLS with a certificate from the stack's CA, and accepts the login. */
export const registryReady: Step<RegistryReadySpec, RegistrySecrets> = {
  run: (spec, secrets) =>
    withRegistry(spec.registry, secrets, (client, connection) => awaitRegistry(client, connection, spec)),
};

/** @throws TimeoutError with the last failure and the container's last log lines. */
export async function awaitRegistry(
  client: Pick<RegistryClient, "check">,
  connection: Pick<Connection, "exec">,
  { registry, container, deadlineSeconds }: Omit<RegistryReadySpec, "step">,
): Promise<{ ready: true }> {
  const failure = await poll(
    { pauseMs: 300 },
    () => client.check().then(() => undefined, messageOf),
    (failed, elapsedMs, pauseMs) => failed === undefined || elapsedMs + pauseMs > deadlineSeconds * 1000,
  );
  if (failure === undefined) return { ready: true };
  throw new TimeoutError(
    `server ${registry.server.name}: the registry is not ready after ${deadlineSeconds} s. Last error: ${failure}\n` +
      (await describeContainerFailure(connection, container)),
  );
}

async function describeContainerFailure(
  connection: Pick<Connection, "exec">,
  container: string,
): Promise<string> {
  const state = await connection.exec(
    commandLine([
      "docker",
      "inspect",
      "--format",
      "{{.State.Status}}, exit code {{.State.ExitCode}}",
      container,
    ]),
    { timeoutSeconds: limits.logSeconds },
  );
  if (state.code !== 0) return `Container ${container}: ${state.stderr.trim()}`;
  const logs = await connection.exec(commandLine(["docker", "logs", "--tail", "8", container]), {
    timeoutSeconds: limits.logSeconds,
  });
  const lines = (logs.stdout + logs.stderr).trim().split("\n").slice(-8).join("\n  ");
  return `Container ${container} is ${state.stdout.trim()}. Its last log lines:\n  ${lines}`;
}
