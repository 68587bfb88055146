import { type CaDatabase, caDatabaseName } from "../../topology/fabric/pki/issued.js";
import { nameIn, resourcesOf, type StateExport, withChanges } from "../operations/state.js";

/**
 * Adds the certificates and revocations of the current state to the CA database of a backup. Revoked keys then stay
 * revoked, and certificates that were issued after the backup can still be revoked.
 */
export function mergeCaDatabases(saved: StateExport, current: StateExport): StateExport {
  const [old, now] = [saved, current].map((state) =>
    resourcesOf(state).find(({ urn }) => nameIn(urn) === caDatabaseName),
  );
  if (!old || !now) return saved;
  const both = [old, now].map(({ outputs }) => outputs?.input as CaDatabase);
  const clientCrls = [...new Set(both.flatMap((one) => one.clientCrls ?? []))];
  const input = {
    ...both[0],
    certificates: [...new Set(both.flatMap(({ certificates }) => certificates))].sort(),
    // The next update merges the entries of one key.
    revoked: both.flatMap(({ revoked }) => revoked),
    ...(clientCrls.length > 0 ? { clientCrls } : {}),
  };
  return withChanges(saved, [old], { inputs: { ...old.inputs, input }, outputs: { ...old.outputs, input } });
}

/** Returns the CAs of a backup that the current state no longer has. */
export function removedCas(saved: StateExport, current: StateExport): string[] {
  const urns = new Set(resourcesOf(current).map(({ urn }) => urn));
  return resourcesOf(saved)
    .filter(({ urn, inputs }) => inputs?.isCaCertificate === true && !urns.has(urn))
    .map(({ urn }) => nameIn(urn).replace(/-cert$/, ""));
}
