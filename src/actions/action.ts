export type AcceptedFor = (stack: string) => readonly string[];

/**
 * Idempotent work on a network. It runs as the create and update of a resource, in a hook, or as a Command. All values
 * are plain JSON data, and the order of an object's keys is not preserved.
 */
export interface Action<Spec, Secrets = Record<string, never>, Result = unknown> {
  /**
   * @param spec stored in the state in plain text, like the result
   * @param secrets stored encrypted
   * @param previous the resource's last result. Absent when it is created or replaced, and in a hook
   * @param acceptedFor returns the IDs of the risks that the operator has accepted. They are not stored, unlike the spec
   */
  run(spec: Spec, secrets: Secrets, previous: Result | undefined, acceptedFor: AcceptedFor): Promise<Result>;
  /** Returns the settings that differ from the spec on the network, with the values found. Called by `pulumi refresh`. */
  observe?(spec: Spec, secrets: Secrets): Promise<Readonly<Record<string, string>>>;
  /** Checks whether what it has created is gone. A refresh then drops the resource, and the next update creates it. */
  isGone?(spec: Spec): Promise<boolean>;
}

/** Actions by name, loaded on demand. One named `module:Type` is the resource type `consortium:module:Type`. */
export type Actions = Readonly<Record<string, () => Promise<Action<never, never>>>>;
