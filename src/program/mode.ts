import * as pulumi from "@pulumi/pulumi";
import type { UpdateMode } from "../state/journal.js";
import type { ActionResource } from "./action.js";
import { withoutDependency } from "./outputs.js";
import { earlierActionError } from "./run-error.js";

/** Who runs an update, and with which risks. It also decides what a missing result of an action means. */
export class Mode {
  /** Set if a command runs the update, and holds its lease. */
  readonly runner: UpdateMode | undefined;
  /** The IDs of the risks that the operator has accepted. */
  readonly accepted: readonly string[];

  constructor(runner?: UpdateMode, accepted: readonly string[] = []) {
    this.runner = runner;
    this.accepted = accepted;
  }

  /** Whether the update repeats the last one. It has all checks of a plain update. */
  get isRenewal(): boolean {
    return this.runner?.scope === "renewal";
  }

  /** Set if the update is a phase of another operation, such as a recovery. */
  get operation(): UpdateMode | undefined {
    return this.isRenewal ? undefined : this.runner;
  }

  /** The members that the update leaves unchanged. */
  get held(): readonly string[] {
    return this.operation?.held ?? [];
  }

  /** Whether the engine skips the nodes and the gates, so that their results are missing. */
  get skipsNodes(): boolean {
    return pulumi.runtime.isDryRun() || this.operation?.scope === "volumes";
  }

  /** Whether the gates really run. */
  get isLive(): boolean {
    return pulumi.runtime.hasEngine() && !this.skipsNodes;
  }

  /** Returns a resource's result for an input that needs it. @throws pulumi.RunError if its creation was skipped */
  resultOf<T>({
    result,
  }: {
    readonly result: pulumi.OutputInstance<T | undefined>;
  }): pulumi.OutputInstance<T> {
    return result.apply((known) => {
      if (known !== undefined) return known;
      // The engine also skips whatever would use it.
      if (this.operation?.scope === "volumes") return {} as T;
      throw earlierActionError();
    });
  }

  /**
   * Returns a `dependsOn` value that waits for outputs but records no dependency, so `destroy --target-dependents` does
   * not follow it. The promise rejects if an output's resource failed under `--continue-on-error`.
   */
  async onlyAfter(...outputs: readonly pulumi.OutputInstance<unknown>[]): Promise<pulumi.Resource[]> {
    const values = await Promise.all(outputs.map(withoutDependency));
    if (values.includes(undefined) && !this.skipsNodes) throw earlierActionError();
    return [];
  }

  /** Waits for these gates, and returns those that did not pass. With `--continue-on-error`, their dependants are skipped. */
  async failedAmong(gates: readonly ActionResource[]): Promise<pulumi.Resource[]> {
    const results = await Promise.all(gates.map(({ result }) => withoutDependency(result)));
    return this.isLive ? gates.filter((_, index) => results[index] === undefined) : [];
  }
}
