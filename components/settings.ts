import * as pulumi from "@pulumi/pulumi";
import { type Finding, formatPath, type Path } from "../src/config/findings.js";
import type { StackInput } from "../src/config/schema.js";

type Images = NonNullable<StackInput["images"]>;
type Credentials = NonNullable<Images["credentials"]>;

/**
 * The settings under `consortium:` in a stack file, as an object. Everything is planned before any resource is
 * registered, so every value must be a plain value. Only the registry password may be an Output, such as a secret or
 * another resource's output.
 */
export type ConsortiumSettings = Omit<StackInput, "images"> & {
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
  /** The settings without unresolved values. The registry password is replaced by a placeholder. */
  readonly raw: Readonly<Record<string, unknown>>;
  /** The registry's password, if it is not known yet. */
  readonly password: pulumi.Input<string> | undefined;
  /** A finding for every other value that is not known yet. */
  readonly findings: readonly Finding[];
}

/** Separates the values that are known only after resources are registered. */
export function plainSettings(settings: ConsortiumSettings): PlainSettings {
  const findings: Finding[] = [];
  let password: pulumi.Input<string> | undefined;

  function plain(value: unknown, path: Path): unknown {
    if (isUnresolved(value)) {
      if (path.join(".") === "images.credentials.password") {
        password = value as pulumi.Input<string>;
        return "known later";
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
  return { raw: raw ?? {}, password, findings };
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
    allowed: "a plain value; only images.credentials.password may be an Output",
    remedy:
      "use a literal value, or await the Promise. To use a resource's output, create the resource in another stack and read the output with StackReference.getOutputDetails",
  };
}
