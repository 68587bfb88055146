import type { YAMLError } from "yaml";
import { yamlProblems } from "../../../../config/yaml/yaml-problems.js";

/** Describes a YAML error without the parser's message, which quotes text that may be a password. */
export function yamlProblem({ code }: Pick<YAMLError, "code">): string {
  const { found, message } = yamlProblems[code];
  return found ?? message;
}
