import type { Operations } from "../../actions/fabric/specs.js";
import { serverOf } from "../../actions/gates/member.js";
import type { Revocation } from "../../config/fabric/certificates.js";
import { attributesIn } from "../../protocols/fabric/pki/certificate.js";
import type { PrivateKey } from "../../protocols/fabric/pki/private-key.js";
import { summarize } from "../../protocols/formats/certificate-summary.js";
import { emptyStatus, type Status, statusIn } from "../../state/status.js";
import { caLabel } from "../../topology/changes/ca-rotation.js";
import { latestKey, pendingRevocations } from "../../topology/fabric/changes/pki/issued.js";
import { writtenRevocations } from "../../topology/fabric/changes/pki/trust.js";
import { everyOrganization, type WrittenOrganization } from "../../topology/fabric/plan/organizations.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { appliedPlan } from "../../topology/plan/model/plan.js";
import { byName } from "../../topology/plan/names.js";
import { UsageError } from "../errors.js";
import { loadWithLogins } from "../stack/local-settings.js";
import { readSettings } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState, readOutput, withSharedState } from "../stack/state.js";

/**
 * Reads the secret stack output `operations`, which day-2 commands need to operate a Fabric network.
 * @throws UsageError when the stack cannot be read, was never deployed, or has no Fabric network.
 */
export async function readOperations(stackRef: StackRef, timeoutSeconds = 120): Promise<Operations> {
  const { raw } = readSettings(stackRef);
  // The output has the servers with the logins of the last update.
  const { fabric } = loadWithLogins(stackRef, raw).loaded.settings ?? {};
  const shared = stackRef.state ? stackRef : withSharedState(stackRef);
  const operations = requireFabricOperations(await readOutput(shared, "operations", timeoutSeconds));
  const status = await exportState(shared).then(statusIn, () => emptyStatus);
  const current = withCurrentKeys(operations, status, fabric ? everyOrganization(fabric) : []);
  return withServers(markRevokedUsers(current, writtenRevocations(raw)), status);
}

function markRevokedUsers(operations: Operations, entries: readonly Revocation[]): Operations {
  const organizations = operations.organizations.map((organization) => {
    const revoked = Object.entries(organization.identities).flatMap(([user, { certificate }]) =>
      entries.some(({ key }) => key === summarize(certificate).key) ? user : [],
    );
    return { ...organization, revoked };
  });
  return { ...operations, organizations };
}

/** Adds the deployed servers, so that a command can connect through any peer's own. */
export function withServers(operations: Operations, status: Status): Operations {
  const plan = appliedPlan(status);
  const servers = plan?.services.map((service) => [service.server, serverOf(plan, service)] as const);
  return { ...operations, servers: Object.fromEntries(servers ?? []) };
}

/**
 * Returns the output with the signers of the local stack file, and with the next keys of the admins and users that
 * are revoked. An update that fails after it has published their revocation leaves the outputs as they were.
 */
export function withCurrentKeys(
  operations: Operations,
  status: Status,
  local: readonly Pick<WrittenOrganization, "name" | "signer">[],
): Operations {
  const issued = issuedIn(status);
  const pending = pendingRevocations(issued);
  const current = (certificate: string, stored: PrivateKey): readonly [string, unknown] => {
    const key =
      typeof stored === "string"
        ? stored
        : { ...stored, signer: local.find(({ name }) => name === stored.organization)?.signer };
    const revoked = pending.find((one) => one.key === summarize(certificate).key);
    const next = revoked && latestKey(issued, revoked.identity);
    if (!next) return [certificate, key];
    // The latest one. A user's copy with attributes has the same dates as its original.
    const order = (pem: string) => `${summarize(pem).notBefore} ${Object.keys(attributesIn(pem)).length}`;
    const [reissued] = issued.certificates
      .filter((pem) => summarize(pem).key === next.fingerprint)
      .sort((a, b) => byName(order(b), order(a)));
    const nextKey =
      typeof key === "string"
        ? status.keyResources.get(next.resource)?.privateKey()
        : { ...key, name: caLabel("admin", next.generation) };
    return reissued && nextKey ? [reissued, nextKey] : [certificate, key];
  };
  return JSON.parse(JSON.stringify(operations), (_name, value) => {
    const field = ["key", "privateKey"].find((name) => value?.[name]);
    if (!field || typeof value.certificate !== "string") return value;
    const [certificate, key] = current(value.certificate, value[field]);
    return { ...value, certificate, [field]: key };
  });
}

/** Returns a key for a file. @throws UsageError if it is in a signer */
export function exportableKey(key: PrivateKey): string {
  if (typeof key === "string") return key;
  throw new UsageError(
    `the admin key of ${key.organization} is in its signer and cannot be exported. Select a client with --user. To act as the admin, use pulumi up, npx consortium proposal sign or npx consortium chaincode invoke --user Admin`,
  );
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
