import type { RuleDescription } from "./findings.js";

const source = "the schema (consortium.schema.json)";

/** Checks before any rule: of the file itself, and of its values against the schema. They cannot be accepted. */
const holds = {
  file: "the stack file and its inventory can be read",
  yaml: "they are YAML, no key written twice",
  "too-large":
    "they have at most 1 MiB, 50,000 values (those behind an alias counted each time) and 32 levels",
  "stack-name": "the stack has a name that Pulumi and Docker take",
  "stack-file": "the stack file has a `config:` with keys of the namespace `consortium`",
  namespace: "no key lacks the namespace or has it misspelt",
  "unknown-key": "every key is one of configuration.md",
  missing: "what is required is there",
  "wrong-type": "a value is of its key's type",
  "not-allowed": "a value is one of those allowed",
  "out-of-range": "a number, a text or a list is within its bounds",
  malformed: "sizes, times, addresses, host keys and image references are written as they must be",
  "bad-name": "a name can become a host name, a container's name and a certificate's",
  "servers-twice": "the servers stand in `servers` or in an inventory, not in both",
  "servers-missing": "the servers stand in one of the two, unless the stack names a cluster",
  "servers-and-cluster": "a stack runs on servers or on a cluster, not on both",
} as const;

/** Id of a finding from reading the file. */
export type SchemaRule = keyof typeof holds;

/** These checks as the reference lists them. */
export const schemaRules: readonly RuleDescription[] = Object.entries(holds).map(([id, text]) => ({
  id,
  severity: "error",
  holds: text,
  source,
}));
