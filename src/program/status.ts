import * as pulumi from "@pulumi/pulumi";
import type { ResourceType, SpecOf } from "../actions/registry.js";
import { type RecordKind, recordName } from "../state/records.js";
import type { ActionResource } from "./action.js";
import { withoutDependency } from "./outputs.js";
import { keptRecord } from "./teardown.js";

/** Writes the status records of one kind. A record waits for its actions, but has no dependency on them in the state. */
export class StatusRecords<Value extends object> {
  readonly #kind: RecordKind<Value>;
  readonly #opts: pulumi.CustomResourceOptions;
  /** The records in the state that this run has not registered yet. */
  readonly #unregistered: Map<string, Value>;

  constructor(
    kind: RecordKind<Value>,
    previous: ReadonlyMap<string, Value>,
    opts: pulumi.CustomResourceOptions,
  ) {
    this.#kind = kind;
    this.#opts = opts;
    this.#unregistered = new Map(previous);
  }

  /** Stores a record after these actions. If one of them fails or is skipped, the record keeps its value. */
  write(
    subject: string,
    after: readonly ActionResource[],
    next: (before: Value | undefined) => Promise<Value>,
  ): pulumi.Resource {
    const before = this.#unregistered.get(subject);
    this.#unregistered.delete(subject);
    const input = Promise.all(after.map(({ result }) => withoutDependency(result))).then((results) =>
      pulumi.runtime.isDryRun() || !results.includes(undefined) ? next(before) : (before ?? {}),
    );
    return keptRecord(recordName(this.#kind, subject), input, this.#opts);
  }

  /** Keeps all other records in the state, and marks them as removed after these actions. Call it last. */
  keepOthers(after: readonly ActionResource[]): void {
    for (const [subject, value] of [...this.#unregistered])
      this.write(subject, after, async () => ({ ...value, removed: true }));
  }
}

/** Returns the spec with which an action has run, which is its earlier one under `--exclude`. A preview may not know it. */
export async function specOf<Type extends ResourceType>(
  resource: ActionResource<Type>,
): Promise<SpecOf<Type> | undefined> {
  const json = await withoutDependency(resource.appliedJson);
  return json === undefined ? undefined : JSON.parse(json);
}
