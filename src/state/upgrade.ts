/**
 * The one migration of stored states. Releases 0.2.0 and 0.3.0 wrote format 6. The status reads the result, and the next
 * update stores it. An update raises the format first and may then fail, so each step looks at its own record.
 */

import { isDeepStrictEqual } from "node:util";
import { stackSchema } from "../config/schema.js";
import { formatRecord, StatusError } from "./records.js";
import { isLeftOutside, type State, type StateResource } from "./resources.js";
import { type AppliedSettings, readSettingsRecord, settingsOutput, settingsType } from "./settings.js";

/** Returns a network's resources as this version writes them. A damaged record is left to its reader. */
export function upgrade(state: State): State {
  return state.map((one) =>
    one.type === settingsType && one.outputs?.format === undefined ? upgradeSettings(one, state) : one,
  );
}

/** 0.2.0 stored the settings only with their defaults, and ran inside a component only with `Consortium.create`. */
function upgradeSettings(resource: StateResource, state: State): StateResource {
  let applied: AppliedSettings<unknown> | undefined;
  try {
    applied = readSettingsRecord([resource]);
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
  }
  if (!applied || applied.written) return resource;
  const isInCode = state.some(isLeftOutside) ? undefined : true;
  const gzip = settingsOutput({ ...applied, written: asWritten(applied.settings), isInCode });
  return { ...resource, outputs: { ...formatRecord.input, gzip } };
}

/** Omits the settings that have their default, and the servers that an inventory has supplied. */
function asWritten(settings: unknown): Record<string, unknown> {
  const stored: Record<string, unknown> = Object(settings);
  const isDefault = (key: string) => {
    const field = Object(stackSchema.shape)[key];
    const fallback = field?.safeParse(undefined).data;
    return fallback !== undefined && isDeepStrictEqual(field.safeParse(stored[key]).data, fallback);
  };
  const isSupplied = (key: string) => key === "servers" && (stored.inventory ?? stored.cluster) !== undefined;
  return Object.fromEntries(Object.entries(stored).filter(([key]) => !isDefault(key) && !isSupplied(key)));
}
