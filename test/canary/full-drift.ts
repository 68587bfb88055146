import { driftText } from "../../src/cli/commands/drift.js";
import { desiredFromState } from "../../src/operations/inspect/drift-desired.js";
import type { StateExport } from "../../src/state/export.js";
import { serverDrift } from "../../src/topology/health/drift/compare.js";
import type { ActualServer, ContainerSettings, Desired } from "../../src/topology/health/drift/types.js";
import { isSecret, mockOutputs, type Registration, revealed } from "../resources/program.js";

/** Returns the text and JSON output of `npx consortium drift` when every setting of every container differs. */
export function fullDriftReport(stack: string, registered: readonly Registration[]): string {
  const desired = desiredFromState(stack, stateOf(registered));
  const drift = serverDrift(
    desired,
    Object.fromEntries(desired.containers.map(({ server }) => [server, driftedServer(desired, server)])),
  );
  const report = { stack, network: "3f9a", drift, failedQueries: [], skippedChecks: [] };
  return `${driftText(report)}${JSON.stringify(report)}`;
}

/** Returns the state that `pulumi stack export --show-secrets` would print. */
function stateOf(registered: readonly Registration[]): StateExport {
  const resources = registered.map(({ type, name, inputs, provider }) => ({
    urn: `urn:pulumi:test::consortium::${type}::${name}`,
    type,
    id: `${name}-id`,
    outputs: exported(mockOutputs(type, name, inputs)) as Record<string, unknown>,
    inputs: exported(inputs) as Record<string, unknown>,
    ...(provider === undefined
      ? {}
      : { provider: `urn:pulumi:test::consortium::pulumi:providers:docker::${provider}::id` }),
  }));
  return { deployment: { resources } };
}

/** Converts secrets to their exported form. */
function exported(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(exported);
  if (typeof value !== "object" || value === null) return value;
  if (isSecret(value)) {
    const { value: _, ...mark } = value as Readonly<Record<string, unknown>>;
    return { ...mark, plaintext: JSON.stringify(revealed(value)) };
  }
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, exported(inner)]));
}

/** Returns a server on which every container setting has drifted. */
function driftedServer({ containers }: Desired, server: string): ActualServer {
  const settings: ContainerSettings = {
    entrypoint: ["other"],
    command: ["other"],
    user: "other",
    env: {},
    hosts: {},
    volumes: {},
    network: "other",
    memoryMiB: 1,
    cpus: 0.01,
    restart: "other",
  };
  const own = containers.filter((one) => one.server === server);
  return {
    containers: Object.fromEntries(
      own.map(({ name, id = "" }) => [
        name,
        { id, status: "running", exitCode: 0, name, image: "sha256:other", restarts: 0, settings },
      ]),
    ),
    files: {},
    images: {},
    volumes: {},
    bridges: {},
    scripts: {},
    stamped: [],
    holds: {},
    bootstrapped: {},
  };
}
