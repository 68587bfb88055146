import type { Operations } from "../../actions/fabric/specs.js";
import type { StateExport } from "../../state/export.js";
import { nameIn, resourcesOf, revealSecrets, storedResources } from "../../state/export.js";
import { issuedIn, pendingRevocations } from "../../topology/fabric/pki/issued.js";
import { summarize } from "../../topology/formats/certificate-summary.js";
import { UsageError } from "../errors.js";
import { readSettings } from "../stack/project.js";
import {
  exportState,
  loadWithLogins,
  readOutput,
  type StackRef,
  withSharedState,
} from "../stack/stack-ref.js";

/**
 * Reads the secret stack output `operations`, which day-2 commands need to operate a Fabric network.
 * @throws UsageError when the stack cannot be read, was never deployed, or has no Fabric network.
 */
export async function readOperations(stackRef: StackRef, timeoutSeconds = 120): Promise<Operations> {
  // The output has the servers with the logins of the last update.
  loadWithLogins(stackRef, readSettings(stackRef.file).raw);
  const shared = stackRef.state ? stackRef : withSharedState(stackRef);
  const operations = requireFabricOperations(await readOutput(shared, "operations", timeoutSeconds));
  return withCurrentAdmins(operations, await exportState(shared).catch(() => ({})));
}

/** Replaces revoked admins. An update that fails after it has published their revocation leaves the outputs as they were. */
function withCurrentAdmins(operations: Operations, state: StateExport): Operations {
  const pending = pendingRevocations(issuedIn(storedResources(state))).filter(({ identity }) =>
    identity.startsWith("Admin@"),
  );
  if (pending.length === 0) return operations;
  const stored = (name: string) =>
    resourcesOf(state).find(({ urn, delete: isOld }) => nameIn(urn) === name && !isOld);
  const replaced = new Map<unknown, unknown>();
  for (const { certificate, privateKey } of operations.administrators.admins) {
    const { name, key } = summarize(certificate);
    const next = revealSecrets(stored(`${name}-request`)?.inputs?.privateKeyPem);
    if (next && pending.some((one) => one.key === key))
      replaced.set(certificate, stored(`${name}-cert`)?.outputs?.certPem).set(privateKey, next);
  }
  return JSON.parse(JSON.stringify(operations), (_name, value) => replaced.get(value) ?? value);
}

/** The `operations` output of any stack. The Fabric fields are present only if it has a Fabric network. */
export type StackOperations = Pick<Operations, "stack"> & Partial<Operations>;

/** Narrows the output to that of a Fabric network. @throws UsageError when the stack has none */
export function requireFabricOperations(reported: StackOperations): Operations {
  if (hasFabricOperations(reported)) return reported;
  throw new UsageError(`stack ${reported.stack} has no Fabric network, which this command requires`);
}

/** Checks whether the output describes a Fabric network. */
export function hasFabricOperations(reported: StackOperations): reported is Operations {
  return reported.organizations !== undefined;
}
