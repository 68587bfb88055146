import type { common } from "@hyperledger/fabric-protos";
import type { Signer } from "../../../policy.js";
import { configUpdate } from "../changes/update.js";
import { consenterIdentities } from "../membership.js";
import { mspsOf } from "../msp.js";
import { organizationsIn, withOpaquePartners } from "../partners.js";
import { commonName, type Identity, validateIdentity } from "./identity.js";
import { roles } from "./policy-text.js";
import { formatPolicy, minimalSigners, signerInRole } from "./satisfied.js";
import { policyAt, signersOf } from "./signers.js";

/** The identities of the stack's own organisations. */
export interface OwnIdentities<Admin extends Identity> {
  readonly admins: readonly Admin[];
  /** The identities of peers and orderers. If omitted, they are assumed to exist and to stay valid. */
  readonly nodes?: readonly Identity[];
}

/** An update with a minimal set of admins to sign it, or the reason for refusing it. */
export type Authorization<Admin> =
  | {
      readonly update: common.ConfigUpdate;
      readonly signers: readonly Admin[];
      /** Set if admins of other owners must sign too. */
      readonly needsOthers?: true;
    }
  | { readonly refused: string };

/**
 * Checks whether a configuration update is safe and whether the stack can sign it. Fabric accepts updates that lock an
 * organisation out, and then rejects the update that would undo them.
 */
export function authorizeUpdate<Admin extends Identity>(
  channel: string,
  from: common.ConfigGroup,
  to: common.ConfigGroup,
  own: OwnIdentities<Admin>,
): Authorization<Admin> {
  const update = configUpdate(channel, from, to);
  if (!update) return { refused: "The update changes nothing" };
  const lockout = lockoutBy(from, to, own);
  if (lockout !== undefined)
    return { refused: `The update was refused, because ${lockout}. Correct or revert the change` };

  const admins = validateAll(from, own.admins);
  const policies = signersOf(update, from);
  const signers = minimalSigners(Object.values(policies), admins);
  if (signers) return { update, signers: signers.map(({ identity }) => identity) };
  const foreign = foreignSigners(from, own.admins, ["admin"]).map((one) => ({ ...one, identity: undefined }));
  const together = [policies, signersOf(update, assumed(from, own))]
    .map((needed) => minimalSigners(Object.values(needed), [...admins, ...foreign]))
    .find(Boolean);
  if (together && admins.every(({ problem }) => !problem)) {
    const needed = together.flatMap(({ identity }) => identity ?? []);
    // The others admit a member to the ordering service only if it has signed, although no policy needs that.
    const orders = (root: common.ConfigGroup, id: string) =>
      organizationsIn(root, "Orderer").some(({ mspId }) => mspId === id);
    const valid = admins.map(({ identity }) => identity);
    const all = new Set([
      ...needed,
      ...valid.filter(({ mspId }) => orders(to, mspId) && !orders(from, mspId)),
    ]);
    return { update, signers: all.size > 0 ? [...all] : valid.slice(0, 1), needsOthers: true };
  }
  const reasons = [
    ...Object.entries(policies)
      .filter(([, tree]) => !minimalSigners([tree], admins))
      .map(([path, tree]) => `${path} needs ${formatPolicy(tree)}`),
    ...admins.flatMap(({ identity, problem }) =>
      problem ? [`the stack's admin of ${identity.mspId} is invalid: ${problem}`] : [],
    ),
  ];
  return { refused: `This stack cannot sign the update: ${reasons.join("; ")}` };
}

/** Returns how an update would lock these identities or the channel's admins out, if it would. */
export function lockoutBy(
  from: common.ConfigGroup,
  to: common.ConfigGroup,
  own: OwnIdentities<Identity>,
): string | undefined {
  return (
    invalidatedIdentity(from, to, [...own.admins, ...(own.nodes ?? [])]) ??
    unsatisfiablePolicy(assumed(from, own), assumed(to, own), own)
  );
}

const assumed = (root: common.ConfigGroup, { admins }: OwnIdentities<Identity>) =>
  withOpaquePartners(
    root,
    admins.map(({ mspId }) => mspId),
  );

/** Validates the identities against the channel's MSPs. Identities of other organisations are skipped. */
export function validateAll<I extends Identity>(root: common.ConfigGroup, identities: readonly I[]) {
  const msps = mspsOf(root);
  return identities
    .filter(({ mspId }) => msps.has(mspId))
    .map((identity) => ({ identity, ...validateIdentity(identity, msps.get(identity.mspId)) }));
}

function invalidatedIdentity(
  from: common.ConfigGroup,
  to: common.ConfigGroup,
  own: readonly Identity[],
): string | undefined {
  const msps = mspsOf(from);
  const known = [...own, ...consenterIdentities(from)].map(({ certificate }) => certificate);
  for (const { identity, principals, problem } of validateAll(to, [...own, ...consenterIdentities(to)])) {
    const { mspId, certificate } = identity;
    const before = validateIdentity(identity, msps.get(mspId));
    // An identity that is invalid already must not block the update that replaces it.
    if (before.problem && msps.has(mspId) && known.includes(certificate)) continue;
    const name = `${commonName(certificate)} of ${mspId}`;
    if (problem) return `${name} would be invalid: ${problem}`;
    const lost = before.principals.find((principal) => !principals.includes(principal));
    if (lost) return `${name} would no longer be ${lost}`;
  }
  return undefined;
}

/** The policies that a channel needs, each with the role of its signers. */
const vitalPolicies = {
  "/Channel/Admins": "admin",
  "/Channel/Orderer/Admins": "admin",
  "/Channel/Orderer/Readers": "admin",
  "/Channel/Orderer/Writers": "orderer",
  "/Channel/Application/Admins": "admin",
  "/Channel/Application/Readers": "peer",
  "/Channel/Application/Writers": "admin",
  "/Channel/Application/Endorsement": "peer",
  "/Channel/Application/LifecycleEndorsement": "peer",
};

function unsatisfiablePolicy(
  from: common.ConfigGroup,
  to: common.ConfigGroup,
  own: OwnIdentities<Identity>,
): string | undefined {
  const before = existingSigners(from, own);
  const after = existingSigners(to, own);
  for (const [path, role] of Object.entries(vitalPolicies)) {
    const inRole = ({ principals }: Signer) => principals.some((one) => one.endsWith(`.${role}`));
    const policy = policyAt(to, path);
    if (minimalSigners([policy], after.filter(inRole))) continue;
    if (minimalSigners([policyAt(from, path)], before.filter(inRole)))
      return `the channel's ${role}s could not satisfy ${path}: ${formatPolicy(policy)}`;
  }
  return undefined;
}

/** Returns the available signers. Each external organisation is assumed to have one identity in each role. */
function existingSigners(root: common.ConfigGroup, { admins, nodes }: OwnIdentities<Identity>): Signer[] {
  const own = [...admins, ...(nodes ?? [])];
  const unlisted = nodes ? [] : foreignSigners(root, [], ["peer", "orderer"]);
  return [...validateAll(root, own), ...unlisted, ...foreignSigners(root, own, roles)];
}

function foreignSigners(
  root: common.ConfigGroup,
  own: readonly Identity[],
  inRoles: readonly string[],
): Signer[] {
  const foreign = [...mspsOf(root).keys()].filter((mspId) => !own.some((one) => one.mspId === mspId));
  return foreign.flatMap((id) => inRoles.map((role) => signerInRole(id, role)));
}
