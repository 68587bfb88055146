/**
 * The revocations of the deployed Fabric CAs. The CA database has them, because a CA's own database can return to older
 * data. They are no input of any other resource, so an update has nothing to do after they are published.
 */

import type { Status } from "../../../../state/status.js";
import type { FabricCaRevocation, FabricPlan } from "../../plan/types.js";
import type { CaDatabase } from "./issued.js";

/** Returns the prefix of the resource names of the CA in an organisation's Fabric CA server. */
export const clientCaResource = (organization: string) => `${organization}-clientca`;

/** Returns that CA, if it is deployed. Its key is undefined unless the state is decrypted. */
export function storedClientCa(organization: string, { keyResources }: Status) {
  const name = clientCaResource(organization);
  const certificate = keyResources.get(`${name}-cert`)?.certificate;
  return certificate ? { certificate, key: keyResources.get(`${name}-key`)?.privateKey() } : undefined;
}

/** Returns each revocation once. It is pending only if all lists say so. */
export function mergeFabricCaRevocations(
  ...lists: readonly (readonly FabricCaRevocation[] | undefined)[]
): FabricCaRevocation[] {
  const merged = new Map<string, FabricCaRevocation>();
  for (const entry of lists.flatMap((list) => list ?? [])) {
    const key = `${entry.ca} ${entry.serials}`;
    if (!merged.has(key) || !entry.isPending) merged.set(key, entry);
  }
  return [...merged.values()];
}

/** Returns the recorded revocations, and those that a command has just read. */
export const fabricCaRevocationsOf = (fabric: FabricPlan, database: CaDatabase) =>
  mergeFabricCaRevocations(database.fabricCaRevocations, fabric.fabricCaRevocations);
