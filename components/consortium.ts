import { writeFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import type { Finding } from "../src/config/findings.js";
import { type LoadedStack, loadStack } from "../src/config/load.js";
import { componentType, settingsFileVariable } from "../src/state/component.js";
import { type FlowOutput, flowsOutput } from "../src/topology/flows.js";
import { type CreateTarget, createNetworks, loadTarget, type StackOutputs } from "./networks.js";
import { runError } from "./run-error.js";
import { type ConsortiumSettings, plainSettings } from "./settings.js";
import { type CheckedStack, checkedStack } from "./stack.js";

/** The outputs of a consortium, for the program that created it. */
export interface ConsortiumOutputs extends StackOutputs {
  /** Inbound traffic that each server's firewall must allow, in addition to SSH from the operator. */
  readonly flows: readonly FlowOutput[];
}

export interface ConsortiumOptions extends Pick<pulumi.ComponentResourceOptions, "parent"> {
  /** Prefix of container and volume names. Immutable once data exists. Default: the Pulumi stack's name. */
  readonly stack?: string;
}

/** Name of the consortium that this program has already created. */
let created: string | undefined;

/**
 * The configured networks, as a component for use in another Pulumi program.
 *
 * A program can create only one consortium. Resources are named after servers and services only, and containers after
 * the stack, so a second consortium would reuse the same names. Hooks are registered for the whole program.
 */
export class Consortium extends pulumi.ComponentResource {
  /** The consortium's outputs. Addresses are plain text, and keys are secrets. */
  readonly outputs: ConsortiumOutputs;

  private constructor(
    name: string,
    stack: CheckedStack,
    createTarget: CreateTarget,
    opts: pulumi.ComponentResourceOptions,
  ) {
    super(componentType, name, {}, opts);
    this.outputs = { ...createNetworks(stack, createTarget, this), flows: flowsOutput(stack.plan.flows) };
    // The CLI reads them here, because the program might not export them.
    this.registerOutputs({ ...this.outputs });
  }

  /**
   * Validates and plans the settings, then registers the resources. Paths are relative to the working directory.
   * @throws SettingsError with all findings, before any resource is registered.
   * @throws pulumi.RunError if the program already has a consortium.
   */
  static async create(
    name: string,
    settings: ConsortiumSettings,
    { stack = pulumi.getStack(), ...opts }: ConsortiumOptions = {},
  ): Promise<Consortium> {
    const { raw, password, secretEnv, findings } = plainSettings(settings);
    const requested = process.env[settingsFileVariable];
    if (requested && pulumi.runtime.isDryRun()) {
      const source = { stack, directory: process.cwd(), raw, findings };
      writeFileSync(requested, JSON.stringify(source), { mode: 0o600 });
      // The CLI needs nothing else from this preview. Status 32 tells Pulumi to fail without a further message.
      process.exit(32);
    }
    const loaded = loadStack(raw, { stack, directory: process.cwd() });
    const checked = { ...(await checkedStack(withFindings(loaded, findings), raw)), secretEnv };
    const createTarget = await loadTarget(checked.plan);
    // Nothing is awaited after this point, so the second of two concurrent calls is rejected.
    if (created !== undefined)
      throw runError(
        `Consortium ${name}: this program already has the consortium ${created}, and their resource names would conflict. Move one of them to a separate program`,
      );
    created = name;
    const { login } = checked;
    return new Consortium(
      name,
      login && password ? { ...checked, login: { ...login, password } } : checked,
      createTarget,
      opts,
    );
  }
}

/** Adds findings to the loaded stack. They replace the schema's findings for the same paths. */
function withFindings(loaded: LoadedStack, findings: readonly Finding[]): LoadedStack {
  const known = new Set(findings.map(({ path }) => path));
  return { ...loaded, findings: [...loaded.findings.filter(({ path }) => !known.has(path)), ...findings] };
}
