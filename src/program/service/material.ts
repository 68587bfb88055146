import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { sha256 } from "../../protocols/formats/sha256.js";
import { secretEnvSalt } from "../../state/records.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { secretEnvPrefix } from "../../topology/plan/overrides.js";

/** Certificates, keys and genesis blocks, indexed by the names by which the plan refers to them. */
export type Material = ReadonlyMap<string, pulumi.Output<string>>;

/** The secret environment values of the settings, by material name. */
export type SecretEnv = ReadonlyMap<string, pulumi.Input<string>>;

/** @param user the file or service that needs the material, for the error message */
export function requireMaterial(material: Material, name: string, user: string): pulumi.Output<string> {
  const content = material.get(name);
  if (!content) throw new Error(`${user}: no material named ${name}`);
  return content;
}

/** Returns the secret environment values as material, and creates the salt of their digests. */
export function secretEnvMaterial(values: SecretEnv, opts: pulumi.CustomResourceOptions): Material {
  if (values.size === 0) return new Map();
  const salt = new random.RandomBytes(secretEnvSalt, { length: 32 }, opts).hex;
  return new Map(
    [...values, [secretEnvSalt, salt] as const].map(([name, value]) => [name, pulumi.secret(value)]),
  );
}

/**
 * Returns a digest of a service's secret environment values, or an empty list if it has none. The digest makes a new
 * value a rolling update. It is salted, because it becomes public and a password may be guessable.
 */
export function secretEnvDigest(
  { name, secrets }: PlannedService,
  material: Material,
): pulumi.Output<string>[] {
  const names = Object.values(secrets?.env ?? {}).filter((one) => one.startsWith(secretEnvPrefix));
  if (names.length === 0) return [];
  const values = [secretEnvSalt, ...names].map((one) => requireMaterial(material, one, name));
  return [pulumi.all(values).apply((known) => sha256(JSON.stringify(known)))];
}
