/** These names must not change, because containers, volumes and certificates keep them for the life of a network. */
import { byName } from "../../config/order.js";

export { byName };

/** Returns map entries sorted by name. The Pulumi engine does not preserve the key order of the stack file. */
export function sortedEntries<T>(map: Readonly<Record<string, T>>): [string, T][] {
  return Object.entries(map).sort(([a], [b]) => byName(a, b));
}

/** Returns the physical name of a service's volume, e.g. `prod-kafka1-data`. */
export function volumeName(stack: string, service: string, purpose: string): string {
  return `${stack}-${service}-${purpose}`;
}

/** Returns the host name of an organisation's node, as included in its certificate. */
export function nodeName(node: string, domain: string): string {
  return `${node}.${domain}`;
}

/** Returns the default MSP ID of an organisation. */
export function defaultMspId(organization: string): string {
  return `${organization}MSP`;
}
