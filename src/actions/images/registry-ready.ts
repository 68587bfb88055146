import { containerState, lastLogLines } from "../../runtime/docker/container.js";
import { scaled } from "../../runtime/limits.js";
import { poll, TimeoutError } from "../../runtime/poll.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Connection } from "../../runtime/ssh/index.js";
import type { Action } from "../action.js";
import { withRegistry } from "./connect.js";
import type { RegistryClient } from "./registry-client.js";
import type { RegistryReadySpec, RegistrySecrets } from "./specs.js";

/** Waits until the registry responds over TLS with a certificate from the stack's CA, and accepts the login. */
export const registryReady: Action<RegistryReadySpec, RegistrySecrets> = {
  run: (spec, secrets) =>
    withRegistry(spec.registry, secrets, (client, connection) => awaitRegistry(client, connection, spec)),
};

/** @throws TimeoutError with the last failure and the container's last log lines. */
export async function awaitRegistry(
  client: Pick<RegistryClient, "check">,
  connection: Pick<Connection, "exec" | "connectUnix">,
  { registry, container, deadlineSeconds }: RegistryReadySpec,
): Promise<{ ready: true }> {
  const failure = await poll(
    { pauseMs: 300 },
    () => client.check().then(() => undefined, messageOf),
    (failed, elapsedMs, pauseMs) =>
      failed === undefined || elapsedMs + pauseMs > scaled(deadlineSeconds) * 1000,
  );
  if (failure === undefined) return { ready: true };
  throw new TimeoutError(
    `server ${registry.server.name}: the registry is not ready after ${scaled(deadlineSeconds)} s. Last error: ${failure}\n` +
      (await describeContainerFailure(connection, container).catch(messageOf)),
  );
}

async function describeContainerFailure(
  connection: Pick<Connection, "exec" | "connectUnix">,
  container: string,
): Promise<string> {
  const { status, exitCode } = await containerState(connection, container);
  if (status === "absent") return `Container ${container} does not exist`;
  const state = exitCode === undefined ? status : `${status}, exit code ${exitCode}`;
  const lines = (await lastLogLines(connection, container)).replaceAll(/^/gm, "  ");
  return `Container ${container} is ${state}. Its last log lines:\n${lines}`;
}
