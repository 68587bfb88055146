import type { ChannelSettings, FabricSettings } from "../../../config/fabric/schema.js";
import type { Finding, Path } from "../../../config/findings.js";
import {
  PolicySyntaxError,
  type Principal,
  principalsIn,
} from "../../../protocols/fabric/blocks/policy/policy-text.js";
import type { At } from "../../rules/rule.js";
import { mspIdOf } from "./stack.js";

/** The signers available to satisfy a policy. */
export interface Signers {
  /** MSP ids of the channel's organisations that are defined in the stack file. */
  readonly mspIds: readonly string[];
  /** `members` validates only the ids of known channel members. `all` also reports every other id as an error. */
  readonly validated: "all" | "members";
  /** The roles that can sign. A remedy proposes the first. */
  readonly roles: readonly string[];
}

/** Returns the organisations of a channel as signers. */
export function signersIn(fabric: FabricSettings, channel: ChannelSettings): Omit<Signers, "roles"> {
  const members = [...new Set(channel.organizations)].filter((name) =>
    Object.hasOwn(fabric.organizations, name),
  );
  return {
    mspIds: members.map((name) => mspIdOf(fabric, name)),
    // If the channel lists an unknown or duplicate organisation, an unknown MSP id may belong to the intended one.
    // Other owners can admit organisations that the stack does not know.
    validated:
      members.length === channel.organizations.length && channel.invitation === undefined ? "all" : "members",
  };
}

/** Returns findings for a signature policy that is invalid or unsatisfiable. */
export function signaturePolicyFindings(
  policy: string,
  { mspIds, validated, roles }: Signers,
  path: Path,
  at: At,
): Finding[] {
  const remedy = `use a policy such as OR(${mspIds.map((mspId) => `'${mspId}.${roles[0]}'`).join(",")})`;
  let principals: readonly Principal[];
  try {
    principals = principalsIn(policy);
  } catch (error) {
    if (!(error instanceof PolicySyntaxError)) throw error;
    return [
      at(path, {
        message: `not a signature policy: ${error.problem}`,
        found: policy,
        allowed: "AND, OR and OutOf over 'MSP.role'",
        remedy,
      }),
    ];
  }
  // Of two organisations with the same MSP ID, one may be meant to have the unknown one.
  const areAllKnown = validated === "all" && new Set(mspIds).size === mspIds.length;
  const unknown = principals.filter(({ mspId }) => areAllKnown && !mspIds.includes(mspId));
  const wrongRole = principals.filter(({ mspId, role }) => mspIds.includes(mspId) && !roles.includes(role));
  const finding = (names: readonly string[], message: string, allowed: readonly string[]) =>
    names.length === 0
      ? []
      : [at(path, { message, found: [...new Set(names)].join(", "), allowed: allowed.join(", "), remedy })];
  return [
    ...finding(
      unknown.map(({ mspId }) => mspId),
      "the policy names an organisation that is not in the channel",
      mspIds,
    ),
    ...finding(
      wrongRole.map(({ mspId, role }) => `${mspId}.${role}`),
      "the policy names a role that can never sign for it",
      roles,
    ),
  ];
}
