import type { FabricSettings } from "../../../../src/config/fabric/schema.js";
import { type LoadedSettings, loadStack } from "../../../../src/config/load.js";
import { type Rule, runRules } from "../../../../src/topology/rules/rule.js";
import { referenceStack } from "../stack.js";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEexampleEXAMPLEexampleEXAMPLEexampleK";

/** Returns a test server that is large enough for any services. */
export const bigServer = (address: string, more: Readonly<Record<string, unknown>> = {}) => ({
  address,
  hostKey,
  cpus: 64,
  memory: "256GiB",
  disk: "8TiB",
  ...more,
});

/** Returns a valid stack: the reference network on 13 large servers, with production defaults. */
function validStack(): Record<string, unknown> {
  const { data: _demo, servers = {}, ...manual } = referenceStack();
  delete manual.fabric.ordering.tls;
  return {
    ...manual,
    tier: "production",
    backup: "none",
    servers: Object.fromEntries(
      Object.entries(servers).map(([name, { zone }], index) => [
        name,
        bigServer(`198.51.100.${11 + index}`, { zone }),
      ]),
    ),
  };
}

/** Returns the valid stack with overrides by path, e.g. `{ "servers.k1.cpus": 2 }`. `undefined` removes the key. */
export function stackWith(changes: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const stack = validStack();
  for (const [path, value] of Object.entries(changes)) {
    const keys = path.split(".");
    const last = keys.pop() ?? "";
    const parent = keys.reduce<Record<string, unknown>>((at, key) => {
      at[key] ??= {};
      return at[key] as Record<string, unknown>;
    }, stack);
    if (value === undefined) delete parent[last];
    else parent[last] = value;
  }
  // Only Kafka ordering has ZooKeeper and Kafka clusters.
  const { ordering } = (stack.fabric ?? {}) as { readonly ordering?: Record<string, unknown> };
  if (ordering && ordering.type !== "kafka")
    for (const cluster of ["zookeeper", "kafka"]) delete ordering[cluster];
  return stack;
}

/** Returns the settings of the valid stack with overrides. @throws Error if they violate the schema */
export function settingsWith(changes: Readonly<Record<string, unknown>> = {}): LoadedSettings {
  const { settings, findings } = loadStack(stackWith(changes), { stack: "test", directory: "/" });
  if (!settings || findings.length > 0) throw new Error(JSON.stringify(findings));
  return settings;
}

/** The Fabric part of `settingsWith`. */
export function fabricWith(changes: Readonly<Record<string, unknown>> = {}): FabricSettings {
  const { fabric } = settingsWith(changes);
  if (!fabric) throw new Error("the stack has no Fabric network");
  return fabric;
}

/** Returns the paths of a rule's findings. */
export function pathsOf<Subject>(rule: Rule<Subject>, subject: Subject): string[] {
  return runRules([rule], subject).map(({ path }) => path);
}
