import { actionCommand } from "../../../src/state/actions.js";
import type { StateExport } from "../../../src/state/export.js";
import type { Journal, JournalEntry } from "../../../src/state/journal.js";
import { journalType } from "../../../src/state/journal.js";
import type { State, StateResource } from "../../../src/state/resources.js";
import { nameIn, resourcesOf } from "../../../src/state/resources.js";
import { statusIn } from "../../../src/state/status.js";

/** Returns a resource as a state has it. */
export const storedResource = (
  type: string,
  name: string,
  outputs: Readonly<Record<string, unknown>> = {},
) => ({
  urn: `urn:pulumi:prod::consortium::${type}::${name}`,
  name,
  type,
  outputs,
});

/** Returns the status of a state that has these resources. */
export const storedStatus = (resources: State) => statusIn({ deployment: { resources } });

/** A resource with its name. */
export type StoredResource = StateResource & {
  readonly name: string;
  readonly outputs: Readonly<Record<string, unknown>>;
};

/** Returns the network's current resources in a state. */
export function storedResources(state: StateExport): StoredResource[] {
  return resourcesOf(state)
    .filter((one) => !one.delete)
    .map((one) => ({ outputs: {}, ...one, name: nameIn(one.urn) }));
}

/** Returns a resource of the provider, such as a `gate:Ready`, as a state has it. */
export const storedAction = (type: string, spec: object, result: object = {}, name = type) =>
  storedResource(`consortium:${type}`, name, { applied: JSON.stringify(spec), result });

/** Returns a Command whose deletion runs an action, as a state has it. */
export const storedCommand = (action: string, spec: object, name = action) =>
  storedResource("command:local:Command", name, {
    delete: actionCommand(action),
    stdin: JSON.stringify({ spec }),
  });

/** Returns a status record, as a state has it. */
export const storedRecord = (name: string, input: object) =>
  storedResource("pulumi:index:Stash", name, { input });

/** Returns a journal with one entry. */
export function journalWith(kind: string, phase: string, more: Partial<JournalEntry> = {}): Journal {
  const started = { since: "2026-01-02T00:00:00.000Z", by: "anna@desk" };
  return {
    serial: 1,
    entries: [{ kind, phase, ...started, next: `npx consortium ${kind} --stack dev`, facts: {}, ...more }],
  };
}

/** Returns the resource of {@link journalWith}. */
export function storedJournal(...entry: Parameters<typeof journalWith>) {
  return {
    urn: "::journal",
    name: "journal",
    type: journalType,
    outputs: { json: JSON.stringify(journalWith(...entry)) },
  };
}
