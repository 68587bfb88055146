import { type Finding, hasErrors, type RuleDescription, suggestion } from "../../config/findings.js";
import { type Rule, runRules } from "./rule.js";

/** Returns the rule that `accept` must list only existing warnings. A misspelt ID would have no effect. */
export function acceptRule(
  known: readonly Pick<RuleDescription, "id" | "severity">[],
): Rule<readonly string[]> {
  const warnings = known.filter(({ severity }) => severity === "warning").map(({ id }) => id);
  return {
    id: "accept",
    severity: "error",
    holds: "`accept` must list only the IDs of warnings; errors cannot be accepted",
    source: "project rule: a stack with an error is never deployed",
    check(accepted, at) {
      return accepted.flatMap((id, index) => {
        if (warnings.includes(id)) return [];
        const isError = known.some((rule) => rule.id === id);
        return at([index], {
          message: isError ? "an error cannot be accepted" : "not a warning ID",
          found: id,
          allowed: [...warnings].sort().join(", "),
          remedy: isError ? "remove it and fix the error" : (suggestion(id, warnings) ?? "remove the entry"),
        });
      });
    },
  };
}

/** The warnings that a stack accepts, and all its findings. */
export interface Acceptance {
  readonly accepted: readonly string[];
  readonly findings: readonly Pick<Finding, "rule">[];
}

/**
 * An unused entry is only a warning, because it is harmless at present. However, the entry would hide its warning if
 * that warning later occurred for another reason.
 */
export const acceptUnused: Rule<Acceptance> = {
  id: "accept-unused",
  severity: "warning",
  holds: "each `accept` entry should be unique and should match a warning that the stack produces",
  source: "project rule: a stale entry would hide a future warning",
  check({ accepted, findings }, at) {
    return accepted.flatMap((id, index) => {
      const again = accepted.indexOf(id) !== index;
      if (!again && findings.some(({ rule }) => rule === id)) return [];
      return at([index], {
        message: again ? "duplicate entry" : "the stack does not produce this warning",
        found: id,
        allowed: "warnings that validate reports for this stack, each listed once",
        remedy: "remove the entry; add it again if the warning occurs and you have reviewed the warning",
      });
    });
  },
};

/**
 * Removes accepted warnings and reports unused `accept` entries. Unused entries are reported only if there are no
 * errors, because an error may prevent other rules from running.
 */
export function applyAcceptList(findings: readonly Finding[], accepted: readonly string[]): Finding[] {
  const unused = hasErrors(findings) ? [] : runRules([acceptUnused], { accepted, findings }, ["accept"]);
  return [...findings, ...unused].filter(
    ({ severity, rule }) => severity === "error" || !accepted.includes(rule),
  );
}
