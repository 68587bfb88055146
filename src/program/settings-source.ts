import * as pulumi from "@pulumi/pulumi";
import { secretPlaceholder } from "../config/errors/redact.js";
import type { Finding } from "../config/findings.js";
import { type ConfigurationError, type LoadedStack, loadStack } from "../config/load.js";
import type { SettingsOrigin } from "../config/stack-file.js";
import { type KnownMachines, withMachines } from "../topology/plan/machines.js";
import type { SecretEnv } from "./service/material.js";
import { hideSecretEnv, maskUnwritten } from "./settings.js";
import { configuredValues, originOf } from "./stack-file.js";

/** A network's settings, from a stack file or from a program. */
export interface SettingsSource {
  /** The prefix of container and volume names. */
  readonly stack: string;
  /** The values under `consortium:`, with placeholders for those in `secretEnv` and for `password`. */
  readonly raw: Readonly<Record<string, unknown>>;
  /** The same, with placeholders for all secrets. */
  readonly shown: Readonly<Record<string, unknown>>;
  readonly secretEnv: SecretEnv;
  /** The registry's password, if it is an Output. */
  readonly password?: pulumi.Input<string> | undefined;
  /** The mistakes that the schema cannot find. */
  readonly findings?: readonly Finding[];
  /** Set if the settings are in no stack file. */
  readonly isInCode?: true | undefined;
  readonly origin?: SettingsOrigin;
}

/** Invalid settings. The engine prints the message without a stack trace. */
export class SettingsError extends pulumi.RunError {
  /** All findings, including warnings. */
  readonly findings: readonly Finding[];

  constructor({ message, findings }: ConfigurationError) {
    super(message);
    this.findings = findings;
  }
}

/** Returns the settings of the running program's stack. */
export function stackFileSource(): SettingsSource {
  // The SDK exports this function, but omits it from its type declarations.
  const { isConfigSecret } = pulumi.runtime as unknown as { isConfigSecret(key: string): boolean };
  const secretEnv = new Map<string, pulumi.Input<string>>();
  const shown = configuredValues();
  const origin = originOf(shown);
  const raw = Object.entries(shown).map(([key, value]) => {
    const written = origin.file?.raw[key];
    // The engine decrypts a value of Pulumi.yaml without marking it as a secret.
    const isSecret =
      isConfigSecret(`consortium:${key}`) || JSON.stringify(written ?? "").includes(secretPlaceholder);
    if (!isSecret) return [key, value];
    shown[key] = maskUnwritten(value, written);
    return [key, hideSecretEnv(value, written, [key], secretEnv)];
  });
  return { stack: pulumi.getStack(), raw: Object.fromEntries(raw), shown, secretEnv, origin };
}

/** Parses the settings with these machines. The source's own findings replace those for the same paths. */
export function loadSettings(
  { stack, raw, findings = [] }: SettingsSource,
  machines: KnownMachines | undefined,
): LoadedStack {
  const loaded = loadStack(machines ? withMachines(raw, machines) : raw, { stack, directory: process.cwd() });
  const known = new Set(findings.map(({ path }) => path));
  return { ...loaded, findings: [...loaded.findings.filter(({ path }) => !known.has(path)), ...findings] };
}
