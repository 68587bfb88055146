import * as pulumi from "@pulumi/pulumi";
import type { CreateMachines } from "../src/program/machines/types.js";
import type { Topology } from "../src/program/networks.js";
import { runError } from "../src/program/run-error.js";
import { type ConsortiumSettings, plainSettings } from "../src/program/settings.js";
import { stackFileSource } from "../src/program/settings-source.js";
import type { CheckedStack } from "../src/program/stack.js";
import type { ConsortiumOutputs } from "../src/program/stack-outputs.js";
import { checkUpdate, deploy } from "../src/program/update.js";
import { componentType } from "../src/state/component.js";
import { networkTypes, topologyOf } from "./networks.js";

/** The resource options that the component accepts. */
export type ConsortiumOptions = Pick<pulumi.ComponentResourceOptions, "parent" | "dependsOn">;

export interface StackFileArgs {
  /** Creates a machine for each server of the stack file that has no `hostKey`. Default: every server needs one. */
  readonly machines?: CreateMachines;
}

/** Name of the consortium that this program is creating, or has created. */
let created: string | undefined;

/**
 * The configured networks, as a component for use in another Pulumi program. Use `dependsOn: [network]` to wait until
 * they are ready.
 *
 * A program can create only one consortium. Resources are named after servers and services only, and containers after
 * the stack, so a second consortium would reuse the same names. Hooks are registered for the whole program.
 */
export class Consortium extends pulumi.ComponentResource {
  /** The consortium's outputs. Addresses are plain text, and keys are secrets. */
  readonly outputs: ConsortiumOutputs;

  private constructor(name: string, stack: CheckedStack, topology: Topology, opts: ConsortiumOptions) {
    // A network that was deployed from the stack file alone has the same resources under the root.
    const adopt: pulumi.ResourceTransformation = ({ props, opts: own }) =>
      own.parent instanceof Consortium
        ? { props, opts: pulumi.mergeOptions(own, { aliases: [{ parent: pulumi.rootStackResource }] }) }
        : undefined;
    super(
      componentType,
      name,
      {},
      { ...opts, transformations: stack.previous.isOutsideComponent ? [adopt] : [] },
    );
    this.outputs = deploy(stack, topology, this);
    // The CLI reads them here, because the program might not export them.
    this.registerOutputs({ ...this.outputs });
  }

  /**
   * Deploys the network that the stack file describes under `consortium:`. Paths are relative to the working directory.
   * In the preview of a machine that does not exist yet, `outputs` has a placeholder in 240.0.0.0/16 for its address.
   * @throws SettingsError with all findings. Those of the stack file come before the first machine
   * @throws pulumi.RunError if the program already has a consortium, or a machine does not boot within 10 minutes
   */
  static fromStackFile(
    name: string,
    { machines }: StackFileArgs = {},
    opts: ConsortiumOptions = {},
  ): Promise<Consortium> {
    return Consortium.#deploy(name, opts, () =>
      checkUpdate(stackFileSource(), machines && { create: machines, opts, networkTypes }),
    );
  }

  /**
   * Deploys a network whose settings are in the program. Commands then read the settings of the last update, and `plan`,
   * `validate` and backups are not available, so prefer {@link fromStackFile}.
   * @param options.stack prefix of container and volume names. Immutable once data exists. Default: the stack's name
   * @throws SettingsError with all findings, before any resource is registered
   * @throws pulumi.RunError if the program already has a consortium
   */
  static create(
    name: string,
    settings: ConsortiumSettings,
    { stack = pulumi.getStack(), ...opts }: ConsortiumOptions & { readonly stack?: string } = {},
  ): Promise<Consortium> {
    return Consortium.#deploy(name, opts, () => {
      const plain = plainSettings(settings);
      return checkUpdate({ ...plain, stack, shown: plain.raw, isInCode: true });
    });
  }

  static async #deploy(
    name: string,
    opts: ConsortiumOptions,
    check: () => Promise<CheckedStack>,
  ): Promise<Consortium> {
    if (created !== undefined)
      throw runError(
        `Consortium ${name}: this program already has the consortium ${created}, and their resource names would conflict. Move one of them to a separate program`,
      );
    created = name;
    try {
      const stack = await check();
      return new Consortium(name, stack, await topologyOf(stack.plan), opts);
    } catch (error) {
      created = undefined;
      throw error;
    }
  }
}
