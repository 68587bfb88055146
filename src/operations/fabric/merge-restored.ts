import { nameIn, resourcesOf, type StateExport, withChanges } from "../../state/export.js";
import { type CaDatabase, caDatabaseName } from "../../topology/fabric/pki/issued.js";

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

/** Adds the keys that users and admins got after the backup, so that a restore does not replace what applications hold. */
export function withLaterUserKeys(saved: StateExport, current: StateExport): StateExport {
  const resources = saved.deployment?.resources ?? [];
  const has = (urn = "") => resources.some((one) => one.urn === urn);
  const hasProvider = (reference = "") => resources.some(({ urn, id }) => `${urn}::${id}` === reference);
  const later = resourcesOf(current).filter(
    ({ urn, parent, provider }) =>
      /@.+-key-\d+$/.test(nameIn(urn)) && !has(urn) && has(parent) && hasProvider(provider),
  );
  return { ...saved, deployment: { ...saved.deployment, resources: [...resources, ...later] } };
}

/** Returns the CAs of a backup that the current state no longer has. */
export function removedCas(saved: StateExport, current: StateExport): string[] {
  const urns = new Set(resourcesOf(current).map(({ urn }) => urn));
  return resourcesOf(saved)
    .filter(({ inputs }) => inputs?.isCaCertificate || Object(inputs?.spec).profile?.includes("cert_signing"))
    .filter(({ urn }) => !urns.has(urn))
    .map(({ urn }) => nameIn(urn).replace(/-cert$/, ""));
}
