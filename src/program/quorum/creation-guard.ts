import * as pulumi from "@pulumi/pulumi";

/**
 * Runs a check before a run creates its first container in a quorum, unless the quorum's gate has already run it.
 * A run that creates no container skips the check.
 */
export class CreationGuard {
  readonly #query: () => Promise<void>;
  readonly #gate: pulumi.ResourceHook;
  readonly #member: pulumi.ResourceHook;
  readonly #checkStart: (() => Promise<void>) | undefined;
  readonly #start: pulumi.ResourceHook | undefined;
  #startChecked: Promise<void> | undefined;
  #checked: Promise<void> | undefined;

  /**
   * @param name unique in the program, because all hooks share one registry.
   * @param query throws to prevent the engine from creating any container.
   * @param checkStart throws to prevent any member from starting. Runs once, before the gate or any creation or update.
   */
  constructor(name: string, query: () => Promise<void>, checkStart?: () => Promise<void>) {
    this.#checkStart = checkStart;
    this.#start = checkStart && new pulumi.ResourceHook(`${name}-may-start`, () => this.#mayStart());
    this.#query = query;
    this.#gate = new pulumi.ResourceHook(`${name}-gate-ran`, () => this.recordGatePassed());
    this.#member = new pulumi.ResourceHook(`${name}-may-be-made`, () => this.checkCreation());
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

  /** Records that the quorum's gate passed in this run. */
  recordGatePassed(): void {
    this.#checked = Promise.resolve();
  }

  /** Runs the check once. Members that are created concurrently share its result. @throws if the check fails */
  async checkCreation(): Promise<void> {
    await this.#mayStart();
    this.#checked ??= this.#query();
    return this.#checked;
  }

  async #mayStart(): Promise<void> {
    this.#startChecked ??= this.#checkStart?.();
    await this.#startChecked;
  }
}
