import * as pulumi from "@pulumi/pulumi";

/**
 * Makes a check before a run creates the first container of a quorum, unless the quorum's gate has made the same check
 * in this run. A run that creates no container makes no check.
 */
export class CreationGuard {
  readonly #ask: () => Promise<void>;
  readonly #gate: pulumi.ResourceHook;
  readonly #member: pulumi.ResourceHook;
  readonly #checkStart: (() => Promise<void>) | undefined;
  readonly #start: pulumi.ResourceHook | undefined;
  #startChecked: Promise<void> | undefined;
  #asked: Promise<void> | undefined;

  /**
   * @param name unique in the program, because all hooks share one registry.
   * @param ask throws when no container may be created; the engine then creates none.
   * @param checkStart throws when no member may start. Runs once, before the first of the gate, a creation or an update.
   */
  constructor(name: string, ask: () => Promise<void>, checkStart?: () => Promise<void>) {
    this.#checkStart = checkStart;
    this.#start = checkStart && new pulumi.ResourceHook(`${name}-may-start`, () => this.#mayStart());
    this.#ask = ask;
    this.#gate = new pulumi.ResourceHook(`${name}-gate-ran`, () => this.gateRan());
    this.#member = new pulumi.ResourceHook(`${name}-may-be-made`, () => this.mayBeMade());
  }

  /** Hooks of a resource whose creation or update may start a member. */
  get startHooks(): pulumi.ResourceHookBinding {
    return this.#start ? { beforeCreate: [this.#start], beforeUpdate: [this.#start] } : {};
  }

  /** Hooks of the gate. */
  get gateHooks(): pulumi.ResourceHookBinding {
    return { ...this.startHooks, afterCreate: [this.#gate], afterUpdate: [this.#gate] };
  }

  /** Hooks of the members' containers. */
  get memberHooks(): pulumi.ResourceHookBinding {
    return { ...this.startHooks, beforeCreate: [this.#member] };
  }

  /** Hooks of a resource whose update replaces a member. */
  get replacementHooks(): pulumi.ResourceHookBinding {
    return { ...this.startHooks, beforeUpdate: [this.#member] };
  }

  /** The gate has found the quorum good in this run. */
  gateRan(): void {
    this.#asked = Promise.resolve();
  }

  /** Makes the check once; members that are created at the same time share its result. @throws what `ask` throws */
  async mayBeMade(): Promise<void> {
    await this.#mayStart();
    this.#asked ??= this.#ask();
    return this.#asked;
  }

  async #mayStart(): Promise<void> {
    this.#startChecked ??= this.#checkStart?.();
    await this.#startChecked;
  }
}
