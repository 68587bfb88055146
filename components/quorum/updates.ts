import * as pulumi from "@pulumi/pulumi";
import { messageOf } from "../../src/runtime/ssh/errors.js";

/**
 * Records whether a run updates containers in place, e.g. restarts a stopped one. The id and specification do not
 * change, so no gate would rerun, and the run would succeed even with the container in a crash loop.
 */
export class InPlaceUpdates {
  readonly #hook: pulumi.ResourceHook;
  #seen = false;

  /** @param name unique in the program, because all hooks share one registry. */
  constructor(name: string) {
    this.#hook = new pulumi.ResourceHook(`${name}-updates`, () => {
      this.#seen = true;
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
    await Promise.all(containers.map(({ urn }) => new Promise((resolve) => urn.apply(resolve))));
    if (!this.#seen) return;
    await check().catch((error: unknown) => {
      throw new pulumi.RunError(messageOf(error));
    });
  }
}
