import * as pulumi from "@pulumi/pulumi";
import { valueAt } from "../config/errors/issues.js";
import { secretPlaceholder } from "../config/errors/redact.js";
import { type Finding, formatPath, type Path } from "../config/findings.js";
import { environment } from "../config/overrides.js";
import { type StackInput, stackSchema } from "../config/schema.js";
import { metaOf, schemaAt, unwrap } from "../config/schema-walk.js";
import { secretEnvName } from "../topology/plan/overrides.js";
import type { SecretEnv } from "./service/material.js";

type Images = NonNullable<StackInput["images"]>;
type Credentials = NonNullable<Images["credentials"]>;

type WithEnvInputs<T> = T extends object
  ? {
      [Key in keyof T]: Key extends "env"
        ? Readonly<Record<string, pulumi.Input<string>>> | undefined
        : Key extends "key"
          ? pulumi.Input<string>
          : WithEnvInputs<T[Key]>;
    }
  : T;

/**
 * The settings under `consortium:` in a stack file, as an object. Everything is planned before any resource is
 * registered, so every value must be a plain value. Only the registry password, a CA's `key` and the values in `env` may be
 * Outputs, such as secrets or other resources' outputs. They are treated as secrets.
 */
export type ConsortiumSettings = WithEnvInputs<Omit<StackInput, "images">> & {
  readonly images?:
    | (Omit<Images, "credentials"> & {
        readonly credentials?:
          | (Omit<Credentials, "password"> & { readonly password: pulumi.Input<string> })
          | undefined;
      })
    | undefined;
};

/** The settings, split into plain values that the schema can validate and unresolved Outputs or Promises. */
export interface PlainSettings {
  /** The settings without unresolved values. The registry password and secret variables are replaced by placeholders. */
  readonly raw: Readonly<Record<string, unknown>>;
  /** The registry's password, if it is not known yet. */
  readonly password: pulumi.Input<string> | undefined;
  readonly secretEnv: SecretEnv;
  /** A finding for every other value that is not known yet. */
  readonly findings: readonly Finding[];
}

/** Separates the values that are known only after resources are registered. */
export function plainSettings(settings: ConsortiumSettings): PlainSettings {
  const findings: Finding[] = [];
  const secretEnv = new Map<string, pulumi.Input<string>>();
  let password: pulumi.Input<string> | undefined;

  function plain(value: unknown, path: Path): unknown {
    if (isUnresolved(value)) {
      if (path.join(".") === "images.credentials.password") {
        password = value as pulumi.Input<string>;
        return secretPlaceholder;
      }
      if (isMaterial(path)) {
        secretEnv.set(secretEnvName(path), value as pulumi.Input<string>);
        return secretPlaceholder;
      }
      findings.push(unresolvedFinding(path));
      return undefined;
    }
    if (Array.isArray(value)) return value.map((inner, index) => plain(inner, [...path, index]));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, plain(inner, [...path, key])]),
    );
  }

  const raw = plain(settings, []) as Readonly<Record<string, unknown>> | undefined;
  return { raw: raw ?? {}, password, secretEnv, findings };
}

/**
 * Replaces the secret environment values of a configuration key by placeholders, and adds them to `found`. The engine
 * only reports that a key contains a secret somewhere. A value is therefore public only if the stack file shows it.
 * @param written the same part of the stack file, with its secrets masked. Undefined if it is configured elsewhere
 */
export function hideSecretEnv(
  value: unknown,
  written: unknown,
  path: Path,
  found: Map<string, pulumi.Input<string>>,
): unknown {
  if (typeof value === "string" && value !== written && isMaterial(path)) {
    found.set(secretEnvName(path), value);
    return secretPlaceholder;
  }
  // Rules reject the placeholder. A decrypted command or build argument would reach the state in plain text.
  if (written === secretPlaceholder && (path.at(-1) === "proxyCommand" || path.at(-2) === "args"))
    return written;
  if (path.at(-2) === "signer" && [written].flat().includes(secretPlaceholder)) return written;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      hideSecretEnv(inner, valueAt(written, [key]), [...path, key], found),
    ]),
  );
}

/** Replaces every value that the stack file does not show by a placeholder. @param written as for {@link hideSecretEnv} */
export function maskUnwritten(value: unknown, written: unknown): unknown {
  if (typeof value !== "object" || value === null)
    return String(value) === String(written) ? value : secretPlaceholder;
  const masked = Object.entries(value).map(([key, one]) => [key, maskUnwritten(one, Object(written)[key])]);
  return Array.isArray(value) ? masked.map(([, one]) => one) : Object.fromEntries(masked);
}

function isMaterial(path: Path): boolean {
  const map = schemaAt(stackSchema, path.slice(0, -1));
  const field = schemaAt(stackSchema, path);
  return (
    (map !== undefined && unwrap(map) === environment) ||
    (field !== undefined && metaOf(field).material === true)
  );
}

function isUnresolved(value: unknown): boolean {
  return pulumi.Output.isInstance(value) || value instanceof Promise;
}

function unresolvedFinding(path: Path): Finding {
  return {
    path: formatPath(path),
    rule: "not-known-yet",
    severity: "error",
    message: "the value is an Output or a Promise, but the network is planned before such values resolve",
    allowed: "a plain value; only images.credentials.password and the values in `env` may be Outputs",
    remedy:
      "use a literal value, or await the Promise. To create the servers in this program, use Consortium.fromStackFile (docs/guides/machines.md)",
  };
}
