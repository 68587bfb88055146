import { stackSchema } from "../../src/config/schema.js";
import { secretPaths } from "./secret-fields.js";

/** A secret that a stack receives or generates. */
export interface SecretInput {
  readonly id: string;
  readonly what: string;
  /** Its source: a configuration path, a generating resource, or the operator. */
  readonly from:
    | { readonly configuration: string }
    | { readonly resource: string; readonly named: RegExp }
    | { readonly operator: string };
  /** How the 13-host test obtains the secret, or why it cannot. If it cannot, only mock tests search for the secret. */
  readonly lab: "planted by the test" | "read from where it is kept" | { readonly not: string };
}

const password = "random:index/randomPassword:RandomPassword";

/** The secret settings that the 13-host stack does not have, with the fault scenarios that search for them. */
const searchedElsewhere: Readonly<Record<string, string>> = {
  "backup.password": "the backup scenarios",
  "backup.env.*": "the backup scenarios",
  "backup.key": "the scenario restore-restarted",
  "backup.prune.env.*": "test/resources/canaries.test.ts",
  "backup.prune.key": "test/resources/canaries.test.ts",
  "monitoring.alertmanagerConfig": "the monitoring scenarios",
  "fabric.intermediateCas.*.key": "the scenario own-root",
};

/** All secret configuration fields of all network types, by path. */
const configured: readonly SecretInput[] = secretPaths(stackSchema).map((path) => ({
  id: path,
  what: `the stack file's value at ${path}`,
  from: { configuration: path },
  lab:
    path in searchedElsewhere
      ? { not: `the stack has no such setting; see ${searchedElsewhere[path]}` }
      : "planted by the test",
}));

/**
 * All secrets of a stack, for the leak search. A test fails if a resource generates a secret that is not listed here.
 * The SSH key and its passphrase are not configuration, because logins use the ssh agent.
 */
export const secretInputs: readonly SecretInput[] = [
  ...configured,
  {
    id: "environment",
    what: "encrypted values in a service's env",
    from: { configuration: "overrides.*.env.*" },
    lab: { not: "Docker stores it with the container; test/resources/secret-env.test.ts searches for it" },
  },
  {
    id: "exec-argument",
    what: "the arguments of npx consortium service exec",
    from: { operator: "the command line" },
    lab: "planted by the test",
  },
  {
    id: "passphrase",
    what: "passphrase of the stack's secrets",
    from: { operator: "PULUMI_CONFIG_PASSPHRASE_FILE" },
    lab: "read from where it is kept",
  },
  {
    id: "login-key",
    what: "private key of the SSH login",
    from: { operator: "the ssh agent" },
    lab: "read from where it is kept",
  },
  {
    id: "private-key",
    what: "keys of CAs, nodes, users, ZooKeeper, Kafka and the registry",
    from: { resource: "tls:index/privateKey:PrivateKey", named: /-key$/ },
    lab: "read from where it is kept",
  },
  {
    id: "registry-password",
    what: "password of the stack's own registry",
    from: { resource: password, named: /^registry-password$/ },
    lab: "read from where it is kept",
  },
  {
    id: "couchdb-password",
    what: "password of a peer's CouchDB",
    from: { resource: password, named: /^couchdb-.+-password$/ },
    lab: { not: "the lab has no CouchDB image" },
  },
];

/** Returns the id of the secret input that a resource generates, or undefined if none is listed. */
export function secretGeneratedBy(type: string, name: string): string | undefined {
  return secretInputs.find(
    ({ from }) => "resource" in from && from.resource === type && from.named.test(name),
  )?.id;
}
