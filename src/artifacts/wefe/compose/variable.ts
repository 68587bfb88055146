import { maskText, namesCredential } from "../../../config/credential.js";
import type { PackageProblem } from "../../../topology/wefe/plan/package/findings.js";
import type { InterpolationProblem } from "./interpolate.js";

/** The key and the string in which a variable occurs. */
export interface VariableSource {
  readonly key: string;
  readonly text: string;
}

/**
 * Describes an unset or invalid variable. The text after a dollar sign may be part of a password, so it is never
 * quoted, and the variable is named only if the value is not a credential.
 */
export function describeVariableProblem(
  problem: InterpolationProblem,
  envFile: string,
  { key, text }: VariableSource,
): PackageProblem {
  if (problem.kind === "invalid")
    return {
      message: "invalid variable after a dollar sign",
      remedy: "write $$ for a literal dollar sign",
    };
  if (namesCredential(key) || maskText(text) !== text)
    return {
      message: `a variable in ${/^([\w.-]+)=/.exec(text)?.[1] ?? key} has no value`,
      remedy: `write $$ for a dollar sign, or give the variable a value in ${envFile}`,
    };
  const { variable } = problem;
  const remedy = `set ${variable}=… in ${envFile}, or add a default: \${${variable}:-…}`;
  if (problem.kind === "unset")
    return {
      message: `the variable ${variable} has no value, so Compose would substitute an empty string`,
      remedy,
    };
  return {
    message: `the variable ${variable} must have a value`,
    ...(problem.message === "" ? {} : { found: problem.message }),
    remedy,
  };
}
