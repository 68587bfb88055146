/** Reads and validates the records, actions and Commands in a state. Only the parts of the status import it. */

import { gunzipSync } from "node:zlib";
import type { z } from "zod";
import { actionCommand, type StoredAction, type Waiting } from "./actions.js";
import { appliedJson } from "./applied.js";
import { damaged, type RecordKind, recordName } from "./records.js";
import { nameIn, ofType, type State, type StateResource } from "./resources.js";

/** Returns the stored value itself: a parsed copy would have its keys in another order, which changes inputs. */
function validated<Value>(name: string, schema: z.ZodType, value: unknown): Value {
  const { error } = schema.safeParse(value);
  if (!error) return value as Value;
  const [issue] = error.issues;
  const keys = issue?.code === "unrecognized_keys" ? issue.keys.slice(0, 1) : [];
  throw damaged(name, `invalid at "${[...(issue?.path ?? []), ...keys].join(".")}"`);
}

/** Parses the JSON of a record. @throws StatusError */
export function parseJson(name: string, json: () => unknown): unknown {
  try {
    return JSON.parse(String(json()));
  } catch {
    throw damaged(name, "invalid");
  }
}

/** Returns the value of the component that has this type, from its compressed output. @throws StatusError */
export function readCompressed<Value>(state: State, type: string, schema: z.ZodType): Value | undefined {
  const [{ urn = "", outputs: { gzip } = {} } = {}] = ofType(state, type);
  if (!gzip) return undefined;
  const name = nameIn(urn);
  return validated(
    name,
    schema,
    parseJson(name, () => gunzipSync(Buffer.from(String(gzip), "base64"))),
  );
}

/** Returns the values of the Stashes whose names end in `suffix`, by the rest of their names. @throws StatusError */
export function readStashes<Value>(state: State, suffix: string, schema: z.ZodType): Map<string, Value> {
  return new Map(
    ofType(state, "pulumi:index:Stash").flatMap(({ urn, outputs }) => {
      const name = nameIn(urn);
      if (!name.endsWith(suffix)) return [];
      return [[name.slice(0, -suffix.length), validated<Value>(name, schema, outputs?.input)]];
    }),
  );
}

/** Returns the value of one Stash. @throws StatusError */
export function readStash<Value>(state: State, name: string, schema: z.ZodType): Value | undefined {
  return readStashes<Value>(state, name, schema).get("");
}

/**
 * Returns the records of one kind, by subject.
 * @param required the subjects that must have a record
 * @throws StatusError if a record is invalid or missing
 */
export function readRecords<Value>(
  state: State,
  kind: RecordKind<Value>,
  required: readonly string[] = [],
): ReadonlyMap<string, Value> {
  const records = readStashes<Value>(state, recordName(kind, ""), kind.schema);
  const missing = required.find((subject) => !records.has(subject));
  if (missing !== undefined) throw damaged(recordName(kind, missing), "missing");
  return records;
}

/**
 * Returns the actions of a type such as `gate:Ready`.
 * @param schema the fields of their specs on which a decision depends
 * @throws StatusError
 */
export function readActions<Spec, Result = Waiting>(
  state: State,
  type: string,
  schema: z.ZodType,
): StoredAction<Spec, Result>[] {
  return ofType(state, `consortium:${type}`).map(({ urn, outputs, isForgotten }) => {
    const name = nameIn(urn);
    return {
      name,
      spec: validated(
        name,
        schema,
        parseJson(name, () => appliedJson(String(outputs?.applied))),
      ),
      result: (outputs?.result ?? {}) as Result,
      ...(isForgotten && { isForgotten }),
    };
  });
}

/** Checks whether a resource is a Command whose deletion runs this action. */
export function deletesWith(action: string, { outputs }: StateResource): boolean {
  return outputs?.delete === actionCommand(action);
}

/** Returns the specs of the Commands whose deletion runs this action. They must have no secrets. @throws StatusError */
export function readCommands<Spec>(state: State, action: string, schema: z.ZodType): Spec[] {
  return state
    .filter((one) => deletesWith(action, one))
    .map(({ urn, outputs }) => {
      const name = nameIn(urn);
      return validated(name, schema, Object(parseJson(name, () => outputs?.stdin)).spec);
    });
}
