import type { RuleDescription } from "./findings.js";

const source = "the schema (consortium.schema.json)";

/** File and schema checks, which run before all other rules. They cannot be listed in `accept`. */
const holds = {
  file: "the stack file and its inventory are readable",
  yaml: "the stack file and its inventory are valid YAML without duplicate keys",
  "too-large": "each file has at most 1 MiB, 50,000 values (with aliases expanded) and 32 nesting levels",
  "stack-name": "the stack name is valid for both Pulumi and Docker",
  "stack-file": "the stack file has a `config:` section with keys in the `consortium` namespace",
  namespace: "every key has a correctly spelt namespace",
  "unknown-key": "every key is listed in configuration.md",
  missing: "all required keys are set",
  "wrong-type": "each value has the expected type",
  "not-allowed": "each enum value is one of the allowed values",
  "out-of-range": "numbers, strings and lists are within their bounds",
  malformed: "sizes, durations, addresses, host keys and image references are well-formed",
  "bad-name": "names are valid in host names, container names and certificates",
  "servers-twice": "`servers` and `inventory` are not both set",
  "servers-missing": "`servers` or `inventory` is set, unless the stack uses `cluster`",
  "servers-and-cluster": "a stack runs on servers or on a cluster, not on both",
} as const;

/** Rule ID of a file or schema finding. */
export type SchemaRule = keyof typeof holds;

/** Descriptions of these checks for the rule reference. */
export const schemaRules: readonly RuleDescription[] = Object.entries(holds).map(([id, text]) => ({
  id,
  severity: "error",
  holds: text,
  source,
}));
