import * as pulumi from "@pulumi/pulumi";

/**
 * Records which resources were created in this run. If all volumes of a quorum are new, its members start in parallel.
 * Otherwise, they are updated one at a time.
 */
export class CreationTracker {
  readonly #created = new Set<string>();
  readonly #hook: pulumi.ResourceHook;

  /** @param name unique in the program, because all hooks share one registry. */
  constructor(name: string) {
    this.#hook = new pulumi.ResourceHook(`${name}-births`, ({ urn }) => {
      this.#created.add(urn);
    });
  }

  /** Hooks that record a resource's creation. */
  get hooks(): pulumi.ResourceHookBinding {
    return { afterCreate: [this.#hook] };
  }

  /** Checks whether all these resources were created in this run. Never waits for values unknown during preview. */
  async allCreated(resources: readonly pulumi.Resource[]): Promise<boolean> {
    const urns = await Promise.all(
      resources.map((resource) => new Promise<string>((resolve) => resource.urn.apply(resolve))),
    );
    return urns.every((urn) => this.#created.has(urn));
  }
}
