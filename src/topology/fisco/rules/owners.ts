import { isDeepStrictEqual } from "node:util";
import { fisco as schema } from "../../../config/fisco/schema.js";
import { isAir, isOlder } from "../../../protocols/fisco/release.js";
import { caGenerations } from "../../changes/ca-rotation.js";
import type { Rule } from "../../rules/rule.js";
import type { FiscoStack } from "./subject.js";

/** Rejects the settings that cannot work if a chain has several owners. */
export const severalOwners: Rule<FiscoStack> = {
  id: "fisco-owners",
  severity: "error",
  holds:
    "a chain with several owners must run 3.16.3 or later, with permission control and without a CA rotation in progress, and a stack that joins one must have one agency and no partners, genesis or system settings, or rotated node keys",
  source: "project rule: the founder's stack holds the chain's CA and its only governor",
  check({ fisco }, at) {
    const joins = fisco.invitation !== undefined;
    if (!joins && Object.keys(fisco.partners ?? {}).length === 0) return [];
    const reject = (key: string, message: string, found: unknown, allowed: string, remedy: string) =>
      at(["fisco", ...key.split(".")], { message, found: String(found), allowed, remedy });
    const absent = (key: string, message: string, remedy = "remove it") =>
      reject(key, message, "a value", "no value", remedy);
    if (isOlder(fisco.version, "3.16.3"))
      return reject(
        joins ? "invitation" : "partners",
        isAir(fisco)
          ? "in this release, any agency can act as the governor, even after its removal (FISCO-BCOS#4519)"
          : "2.9 has no governor here, so any agency could remove the others' sealers",
        `version ${fisco.version}`,
        "3.16.3 or later",
        "use such a version, or list all agencies in one stack",
      );
    const agencies = Object.keys(fisco.agencies);
    const nodeKeys = Object.keys(fisco.rotatedKeys ?? {}).filter((name) => !name.startsWith("sdk@"));
    const ofAgency = [
      agencies.length !== 1 &&
        reject(
          "agencies",
          "an invitation is for one agency",
          agencies.join(", "),
          "one agency",
          "use one stack for each agency",
        ),
      fisco.partners && absent("partners", "only the founder admits agencies"),
      ...(["systemConfig", "compatibilityVersion"] as const).map(
        (key) => fisco[key] && absent(key, "only the founder changes the system settings"),
      ),
      fisco.caRotation && absent("caRotation", "only the founder has the key of the chain's CA"),
      !isDeepStrictEqual({ ...fisco.genesis }, schema.shape.genesis.parse(undefined)) &&
        absent("genesis", "the genesis file comes from the invitation"),
      nodeKeys.length > 0 &&
        absent(
          `rotatedKeys.${nodeKeys[0]}`,
          "only the founder can replace a node ID",
          "remove it, add a node with another name, and remove this node",
        ),
    ];
    const ofFounder = [
      fisco.genesis.permissionControl === false &&
        reject(
          "genesis.permissionControl",
          "any partner could remove the others' sealers",
          false,
          "true",
          "create a chain with permission control",
        ),
      caGenerations(fisco.caRotation).other !== undefined &&
        reject(
          "caRotation",
          "the partners' nodes would not trust the new CA",
          `phase ${fisco.caRotation?.phase}`,
          "no rotation in progress",
          "remove the partners, complete the rotation, and admit them again with new stacks",
        ),
    ];
    return (joins ? ofAgency : ofFounder).flatMap((finding) => finding || []);
  },
};

/** Skips a rule about the whole chain in a stack that joins one, which plans only its own nodes. */
export function unlessJoining(rule: Rule<FiscoStack>): Rule<FiscoStack> {
  return {
    ...rule,
    check: (stack, at) => (stack.fisco.invitation === undefined ? rule.check(stack, at) : []),
  };
}

/** Skips a rule that counts the sealers in the stack file if other owners have sealers too. */
export function unlessShared(rule: Rule<FiscoStack>): Rule<FiscoStack> {
  return unlessJoining({
    ...rule,
    check: (stack, at) => (Object.keys(stack.fisco.partners ?? {}).length > 0 ? [] : rule.check(stack, at)),
  });
}
