import type { RuleDescription } from "../findings.js";

const source = "the schema (consortium.schema.json)";

/** File and schema checks, which run before all other rules. They cannot be listed in `accept`. */
const holds = {
  file: "the stack file and the files that it refers to must be readable",
  yaml: "the stack file and its inventory must be valid YAML without duplicate keys, which Pulumi and the CLI read alike",
  "too-large":
    "files and networks must be within the [limits](limits.md) of size, nesting and count. The size of the configuration blocks only `validate` and updates",
  "stack-name": "the stack name must be valid for both Pulumi and Docker",
  "stack-file": "the stack file must have a `config:` section with keys in the `consortium` namespace",
  namespace: "every key must have a correctly spelt namespace",
  "project-file":
    "Pulumi must accept the settings under `config:` in Pulumi.yaml, and they must not be encrypted. Blocks only `validate` and updates",
  "unknown-key": "every key must be listed in configuration.md",
  unsupported: "the stack must not ask for a feature that configuration.md lists as unsupported",
  missing: "all required keys must be set",
  "wrong-type": "each value must have the expected type",
  "not-allowed": "each enum value must be one of the allowed values",
  "out-of-range": "numbers, strings and lists must be within their bounds",
  malformed: "sizes, durations, addresses, host keys and image references must be well-formed",
  "bad-name": "names must be valid in host names, container names and certificates",
  "servers-twice": "`servers` and `inventory` must not both be set",
  "servers-missing": "`servers` or `inventory` must be set, unless the stack uses `cluster`",
  "servers-and-cluster": "a stack must not define both servers and a cluster",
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
