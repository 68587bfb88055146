import * as pulumi from "@pulumi/pulumi";
import { resolvedValue } from "../outputs.js";
import { failRun } from "../run-error.js";

/**
 * Records whether a run updates containers in place, e.g. restarts a stopped one. Such an update changes neither the id
 * nor the specification, so no gate reruns. Without an extra check, the run would succeed despite a crash loop.
 */
export class InPlaceUpdates {
  readonly #hook: pulumi.ResourceHook;
  #updated = false;

  /** @param name unique in the program, because all hooks share one registry. */
  constructor(name: string) {
    this.#hook = new pulumi.ResourceHook(`${name}-updates`, () => {
      this.#updated = true;
    });
  }

  /** Hooks of the containers, which record their updates. */
  get hooks(): pulumi.ResourceHookBinding {
    return { afterUpdate: [this.#hook] };
  }

  /**
   * Runs a check after the engine has processed all these containers, if at least one of them was updated.
   * @throws RunError with the check's message; dependent resources are then not created
   */
  async verify(containers: readonly pulumi.Resource[], check: () => Promise<void>): Promise<void> {
    await Promise.all(containers.map(({ urn }) => resolvedValue(urn)));
    if (!this.#updated) return;
    await check().catch(failRun);
  }
}
