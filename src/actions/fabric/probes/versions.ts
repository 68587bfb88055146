import { compareVersions } from "../../../protocols/formats/version.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { httpGet } from "../../../runtime/exchange.js";
import type { Runtime } from "../../../runtime/runtime.js";
import type { Action } from "../../action.js";
import type { GateMember } from "../../specs.js";
import type { VersionsSpec } from "../specs.js";

/** Fails unless every node runs at least the given version. Read-only. */
export const versions: Action<VersionsSpec> = {
  run: ({ version, nodes }) =>
    withRuntime(async (runtime) => {
      const observed = await Promise.all(
        nodes.map(async (node) => ({ name: node.name, runs: await queryNodeVersion(node, runtime) })),
      );
      const problem = findOutdatedNodes(version, observed);
      if (problem !== undefined) throw new Error(problem);
      return { version };
    }),
};

/** Returns the reason why a channel's capabilities cannot be raised yet, or undefined if all nodes run the version. */
export function findOutdatedNodes(
  version: string,
  nodes: readonly { readonly name: string; readonly runs: string }[],
): string | undefined {
  const older = nodes.filter(({ runs }) => compareVersions(runs, version) < 0);
  if (older.length === 0) return undefined;
  const found = older.map(({ name, runs }) => `${name} runs ${runs}`).join(", ");
  return `${found}. A node exits when its channel requires an unsupported capability, so capabilities stay unchanged until all nodes run Fabric ${version}. Configure images of that version, then run pulumi up again`;
}

async function queryNodeVersion(
  { name, operations, ...located }: GateMember,
  runtime: Runtime,
): Promise<string> {
  if (!operations) throw new Error(`${name} has no operations endpoint`);
  const service = await runtime.to(located);
  const { host, port } = operations;
  const { status, body } = await httpGet(await service.dial(host, port), host, "/version");
  const version = /"Version":"v?([\d.]+)/.exec(body)?.[1];
  if (status !== 200 || version === undefined)
    throw new Error(`${name} does not report its version: ${status} ${body.trim()}`);
  return version;
}
