import { common } from "@hyperledger/fabric-protos";
import type { Map as Members } from "google-protobuf";
import { bytesOf, type ConfigElement, children, memberOf } from "../group.js";
import { mspIdOf, pathSegment } from "../msp.js";
import { expandedSize, readStoredPolicy } from "./policies.js";
import type { SignatureTree } from "./policy-text.js";
import { implicitGate } from "./satisfied.js";

/**
 * Returns the policies that an update of this configuration must satisfy, by path, e.g. `/Channel/Application/Admins`.
 * ImplicitMeta policies are resolved to organisation roles. A missing policy resolves to an unsatisfiable gate.
 */
export function signersOf(
  update: common.ConfigUpdate,
  config: common.ConfigGroup,
): Record<string, SignatureTree> {
  const paths = modPolicyPaths(update.getWriteSet() ?? new common.ConfigGroup(), config, "/Channel");
  return Object.fromEntries([...new Set(paths)].sort().map((path) => [path, policyAt(config, path)]));
}

/** Returns the policy at a path such as `/Channel/Application/Admins`, resolved to principals. */
export function policyAt(config: common.ConfigGroup, path: string): SignatureTree {
  const [, top, ...below] = path.split("/");
  return top === "Channel" ? signersAt(config, below) : unsatisfiable;
}

/** Like {@link policyAt}, but assumes that an organisation's peer satisfies a policy that cannot be evaluated here. */
export function endorsementPolicyAt(config: common.ConfigGroup, path: string): SignatureTree {
  const assumed = (tree: SignatureTree): SignatureTree =>
    typeof tree === "string"
      ? tree.replace(unknownPolicyOf(""), ".peer")
      : { ...tree, of: tree.of.map(assumed) };
  return assumed(policyAt(config, path));
}

/**
 * Returns the paths of the modification policies for the changes in this group and its descendants. An existing element
 * is governed by its current policy. A new element counts as a change to its parent group.
 */
function modPolicyPaths(write: common.ConfigGroup, present: common.ConfigGroup, path: string): string[] {
  const changed = <T extends ConfigElement>(members: (group: common.ConfigGroup) => Members<string, T>) =>
    [...members(write).entries()].flatMap(([name, member]) => {
      const existing = memberOf(members(present), name);
      return existing && existing.getVersion() !== member.getVersion() ? [existing] : [];
    });
  const guarded: ConfigElement[] = [
    ...(write.getVersion() === present.getVersion() ? [] : [present]),
    ...changed((group) => group.getValuesMap()),
    ...changed((group) => group.getPoliciesMap()),
  ];
  const policies = guarded.map((element) => element.getModPolicy());
  return [
    ...policies.map((policy) => (policy.startsWith("/") ? policy : `${path}/${policy}`)),
    ...[...write.getGroupsMap().entries()].flatMap(([name, group]) => {
      const existing = memberOf(present.getGroupsMap(), name);
      return existing ? modPolicyPaths(group, existing, `${path}/${name}`) : [];
    }),
  ];
}

/** The principal that stands for an organisation's policy that cannot be evaluated here. No identity has it. */
export const unknownPolicyOf = (mspId: string): string => `${pathSegment(mspId)}.unknown-policy`;

/** Bounds what one member adds to the plan and the state. It allows about 200 roles. */
const maxOrganizationPolicySize = 4096;

const unsatisfiable: SignatureTree = { outOf: 1, of: [] };

/** Resolves a policy to principals, given its group path and name. */
function signersAt(group: common.ConfigGroup, [name = "", ...below]: readonly string[]): SignatureTree {
  if (below.length > 0) {
    const next = memberOf(group.getGroupsMap(), name);
    return next ? signersAt(next, below) : unsatisfiable;
  }
  const entry = memberOf(group.getPoliciesMap(), name);
  if (!entry) return unsatisfiable;
  const policy = readStoredPolicy(entry.getPolicy());
  const maxSize = group.getValuesMap().has("MSP") ? maxOrganizationPolicySize : Number.POSITIVE_INFINITY;
  if (!policy || ("tree" in policy && expandedSize(policy.tree) > maxSize))
    return unknownPolicyOf(mspIdOf(bytesOf(group, "MSP")));
  if ("tree" in policy) return simplifyGate(policy.tree);
  const of = children(group).map(([, child]) => signersAt(child, policy.subPolicy.split("/")));
  return simplifyGate(implicitGate(policy.rule, of));
}

/** Simplifies a gate with a single part to that part. */
function simplifyGate(tree: SignatureTree): SignatureTree {
  if (typeof tree === "string" || tree.outOf !== 1 || tree.of.length !== 1) return tree;
  return tree.of[0] ?? tree;
}
