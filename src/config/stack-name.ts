import { basename } from "node:path";
import { type Finding, showValue } from "./findings.js";

/**
 * Pulumi's rule for stack names (sdk/go/common/tokens: ParseStackName). Docker also requires a leading letter or digit,
 * because container and volume names start with the stack name.
 */
const stackName = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$/;

/** Returns the stack name for a file: `prod` for `Pulumi.prod.yaml`, undefined for other file names. */
export function stackOfFile(path: string): string | undefined {
  return /^Pulumi\.(.+)\.(?:ya?ml|json)$/s.exec(basename(path))?.[1];
}

/** Validates a stack name before it is used in a path, container name or script. */
export function stackNameFindings(stack: string): Finding[] {
  if (stackName.test(stack)) return [];
  return [
    {
      path: "stack",
      rule: "stack-name",
      severity: "error",
      message: "invalid stack name",
      found: showValue(stack),
      allowed:
        "letters, digits, dots, dashes and underscores, starting with a letter or digit, at most 100 characters",
      remedy: "rename the stack; stack files are named like Pulumi.prod.yaml",
    },
  ];
}

/** Formats a stack name for messages, quoted if it is invalid. */
export function formatStackName(stack: string): string {
  return stackName.test(stack) ? stack : showValue(stack);
}
