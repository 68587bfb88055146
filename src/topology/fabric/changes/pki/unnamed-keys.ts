/** Keys that the stack file no longer names. Fabric accepts them until a CRL lists them, even after they have expired. */

import { X509Certificate } from "node:crypto";
import type { Revocation } from "../../../../config/fabric/certificates.js";
import type { Path } from "../../../../config/findings.js";
import { fingerprintOf, summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import { appliedPlan } from "../../../plan/model/plan.js";
import type { Rule, UpdateRule } from "../../../rules/rule.js";
import type { FabricPlan, PlannedOrganization } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import { domainOf, type Issued, pendingRevocations } from "./issued.js";
import { identitiesOf, organizationsOf, retiredCertificates } from "./rotation.js";

interface UnnamedKey {
  readonly identity: string;
  /** Its fingerprint. */
  readonly key: string;
  readonly serial: string;
  /** `leaving` is a node that the update removes. */
  readonly holder: "leaving" | "removed" | "present";
  /** Below `fabric`. */
  readonly path: Path;
}

/** Returns the fingerprints of the keys in the users' CSRs, by identity. */
function requestedKeys({ organizations }: FabricPlan): Map<string, string> {
  return new Map(
    organizations.flatMap(({ domain, enrollments = {} }) =>
      Object.entries(enrollments).flatMap(([user, { publicKey }]) =>
        publicKey === undefined ? [] : [[`${user}@${domain}`, fingerprintOf(publicKey)] as const],
      ),
    ),
  );
}

/** Returns the identities in a state, corrected for what its last updates have delivered. */
export function deliveredIn(fabric: FabricPlan, status: Status): Issued {
  const issued = issuedIn(status);
  const exported = exportedKeys(fabric, status);
  const abandoned = abandonedKeys(fabric, status);
  return {
    ...issued,
    ...(exported.length > 0 && { exportedKeys: exported }),
    ...(abandoned.length > 0 && {
      certificates: issued.certificates.filter((pem) => !abandoned.includes(summarize(pem).key)),
    }),
  };
}

/** Returns the keys of the nodes that are removed before an update with them has passed the preflight. No server had them. */
function abandonedKeys(fabric: FabricPlan, status: Status): string[] {
  const nodes = new Set(
    [fabric, appliedPlan(status)?.networks.fabric ?? fabric]
      .flatMap(organizationsOf)
      .flatMap(({ peers, orderers }) => [...peers, ...orderers]),
  );
  const passed = Date.parse(status.resources.get("revision")?.modified ?? "");
  return issuedIn(status)
    .keys.filter(({ identity }) => !identity.includes("@") && !nodes.has(identity))
    .filter(
      ({ resource }) => status.isNew || Date.parse(status.resources.get(resource)?.created ?? "") > passed,
    )
    .map(({ fingerprint }) => fingerprint);
}

/** Returns {@link Issued.exportedKeys} after an update. */
function exportedKeys(fabric: FabricPlan, status: Status): string[] {
  const issued = issuedIn(status);
  const applied = appliedPlan(status)?.networks.fabric;
  const deployed = applied?.organizations.flatMap(({ domain, users }) =>
    users.map((one) => `${one}@${domain}`),
  );
  const before = applied && requestedKeys(applied);
  const after = requestedKeys(fabric);
  // A key is exported only after the update that has revoked its predecessor is complete.
  const rekeying = pendingRevocations(issued)
    .filter(({ key }) => issued.keys.some(({ fingerprint }) => fingerprint === key))
    .map(({ identity }) => identity);
  const added = issued.keys
    .filter(({ identity }) => after.has(identity) && !before?.has(identity))
    .filter(({ identity }) => deployed?.includes(identity) && !rekeying.includes(identity))
    .map(({ fingerprint }) => fingerprint);
  return [...new Set([...(issued.exportedKeys ?? []), ...added])].sort();
}

/** An organisation that has left the stack and returns under the same domain has a new CA with the same name. */
function isOfCurrentCa(pem: string, { otherCertificates, intermediateCas = {} }: Issued): boolean {
  const certificate = new X509Certificate(pem);
  return [...otherCertificates, ...Object.values(intermediateCas).flat()]
    .map((one) => new X509Certificate(one))
    .some(({ subject, publicKey }) => subject === certificate.issuer && certificate.verify(publicKey));
}

function pathOf({ organizations }: FabricPlan, { name, users }: PlannedOrganization, identity: string): Path {
  if (organizations.every((one) => one.name !== name)) return ["ordering", "orderers"];
  const user = users.findIndex((one) => identity.startsWith(`${one}@`));
  return ["organizations", name, ...(user < 0 ? [] : ["users", user])];
}

/** Returns the keys that would be valid after an update, although no user or node of the plan has them. */
function unnamedKeys(fabric: FabricPlan, issued: Issued): UnnamedKey[] {
  const organizations = Map.groupBy(organizationsOf(fabric), ({ domain }) => domain);
  const named = new Set(organizationsOf(fabric).flatMap(identitiesOf));
  const requested = requestedKeys(fabric);
  const stored = new Set(issued.keys.map(({ fingerprint }) => fingerprint));
  const revoked = new Set([...issued.revoked, ...fabric.revoked].map(({ key }) => key));
  const retired = new Set(retiredCertificates(fabric, issued).map(({ serial }) => serial));
  const found = issued.certificates.flatMap((pem): UnnamedKey | [] => {
    const { name: identity, key, serial } = summarize(pem);
    // An organisation that leaves the stack must leave all channels (`organization-in-channel`).
    const organization = organizations.get(domainOf(identity))?.[0];
    if (!organization || revoked.has(key) || retired.has(serial) || requested.get(identity) === key)
      return [];
    const isNode = !identity.includes("@");
    const isNamed = named.has(identity);
    const isReplacedByCsr = requested.has(identity) && issued.exportedKeys?.includes(key);
    // `user-not-revoked` refuses the removal of a user.
    if (stored.has(key) && (isNamed ? !isReplacedByCsr : !isNode)) return [];
    if (!isOfCurrentCa(pem, issued)) return [];
    const holder = isNamed ? "present" : stored.has(key) ? "leaving" : "removed";
    return { identity, key, serial, holder, path: pathOf(fabric, organization, identity) };
  });
  return [...new Map(found.map((one) => [one.key, one])).values()];
}

const isOfRebuiltNode = ({ identity, holder }: UnnamedKey) => holder === "present" && !identity.includes("@");

/**
 * Returns the revocations of the keys that nodes had before a recovery or a restore gave them others. The stack no longer
 * has these keys, but a lost disk may. Each entry is dated by the node's newest certificate, so that a preview and its
 * update agree.
 */
export function replacedNodeKeys(fabric: FabricPlan, issued: Issued): Revocation[] {
  return unnamedKeys(fabric, issued)
    .filter(isOfRebuiltNode)
    .map(({ identity, key, serial }) => {
      const certificates = issued.certificates.map(summarize).filter(({ name }) => name === identity);
      const newest = Math.max(...certificates.map(({ notBefore }) => Date.parse(notBefore)));
      return { identity, key, serials: [serial], date: new Date(newest).toISOString().replace(".000", "") };
    });
}

const shortKeyOf = ({ key }: UnnamedKey) => key.slice(0, 19);

const subjectOf = ({ identity, holder }: UnnamedKey) =>
  holder === "present" ? `an earlier key of ${identity}` : `the key of the removed ${identity}`;

const revokeCommand = (one: UnnamedKey, stack: string) =>
  `npx consortium certs revoke ${one.identity} --key ${shortKeyOf(one)} --stack ${stack}`;

/** A user keeps its name when its key changes, so an entry with that name would also cover its next key. */
const entryOf = (one: UnnamedKey) => (one.identity.includes("@") ? shortKeyOf(one) : one.identity);

export const keyNotRevoked: UpdateRule = {
  id: "key-not-revoked",
  severity: "error",
  holds:
    "the key of a removed node, and a user's key that was replaced, must be revoked or listed in `unrevoked`",
  source: "Fabric docs, msp.rst: every certificate of the CA is valid until a CRL lists it",
  check({ settings, plan: { stack, networks }, status }, at) {
    const { fabric } = networks;
    if (!fabric) return [];
    const listed = settings.fabric?.unrevoked ?? [];
    const keys = unnamedKeys(fabric, deliveredIn(fabric, status)).filter(
      (one) =>
        !isOfRebuiltNode(one) &&
        !listed.some((entry) => entry === entryOf(one) || entry.startsWith(shortKeyOf(one))),
    );
    const entries = [...new Set([...listed, ...keys.map(entryOf)])].map((entry) => `"${entry}"`);
    const line = `set this line in consortium:fabric: unrevoked: [${entries.join(", ")}]`;
    return keys.map((one) =>
      at(["fabric", ...one.path], {
        message: `${subjectOf(one)} would stay valid`,
        found: shortKeyOf(one),
        allowed: "a key that is revoked, or listed in fabric.unrevoked",
        remedy:
          one.holder === "leaving"
            ? `the node needs its key until it has left, so ${line}. Run pulumi up, and then revoke the key: ${revokeCommand(one, stack)}`
            : `revoke it permanently: ${revokeCommand(one, stack)}. To keep it valid for now, ${line}`,
      }),
    );
  },
};

export const earlierKeyValid: Rule<{
  readonly stack: string;
  readonly fabric: FabricPlan;
  readonly issued: Issued;
}> = {
  id: "earlier-key-valid",
  severity: "warning",
  holds: "a key that `unrevoked` lists should be revoked once nothing uses it",
  source: keyNotRevoked.source,
  check: ({ stack, fabric, issued }, at) =>
    unnamedKeys(fabric, issued).map((one) =>
      at(one.path, {
        message: `${subjectOf(one)} stays valid`,
        found: shortKeyOf(one),
        allowed: "a key that is revoked once nothing uses it",
        remedy: `${one.holder === "leaving" ? "after this update" : "once nothing uses it"}, run ${revokeCommand(one, stack)}`,
      }),
    ),
};
