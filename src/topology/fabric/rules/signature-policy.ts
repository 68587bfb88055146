import type { ChannelSettings, FabricSettings } from "../../../config/fabric/schema.js";
import type { Finding, Path } from "../../../config/findings.js";
import type { At } from "../../rules/rule.js";
import { PolicySyntaxError, type Principal, principalsIn } from "../blocks/policy-text.js";
import { mspIdOf } from "./stack.js";

/** The signers available to satisfy a policy. */
export interface Signers {
  /** MSP ids of the channel's organisations that are defined in the stack file. */
  readonly mspIds: readonly string[];
  /** `members` validates only the ids of known channel members. `all` also reports every other id as an error. */
  readonly validated: "all" | "members";
  readonly roles: readonly string[];
}

/** Returns the organisations of a channel as signers. */
export function signersIn(fabric: FabricSettings, channel: ChannelSettings): Omit<Signers, "roles"> {
  const members = channel.organizations.filter((name) => Object.hasOwn(fabric.organizations, name));
  return {
    mspIds: members.map((name) => mspIdOf(fabric, name)),
    // If the channel lists an unknown organisation, an unknown MSP id may belong to it.
    validated: members.length === channel.organizations.length ? "all" : "members",
  };
}

/** Returns findings for a signature policy that is invalid or unsatisfiable. */
export function signaturePolicyFindings(
  policy: string,
  { mspIds, validated, roles }: Signers,
  path: Path,
  at: At,
): Finding[] {
  const remedy = `use a policy such as OR(${mspIds.map((mspId) => `'${mspId}.peer'`).join(",")})`;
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
  const unknown = principals.filter(({ mspId }) => validated === "all" && !mspIds.includes(mspId));
  const wrongRole = principals.filter(({ mspId, role }) => mspIds.includes(mspId) && !roles.includes(role));
  return [
    ...unknown.map(({ mspId }) =>
      at(path, {
        message: "the policy names an organisation that is not in the channel",
        found: mspId,
        allowed: mspIds.join(", "),
        remedy,
      }),
    ),
    ...wrongRole.map(({ mspId, role }) =>
      at(path, {
        message: "the policy names a role that can never sign for it",
        found: `${mspId}.${role}`,
        allowed: roles.join(", "),
        remedy,
      }),
    ),
  ];
}
