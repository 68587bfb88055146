import { z } from "zod";
import type { StateExport } from "./export.js";
import { readStash } from "./read.js";
import { damaged, formatRecord, StatusError } from "./records.js";
import { resourcesOf } from "./resources.js";

/** The format of the first release. `upgrade.ts` reads every format since. */
const oldestFormat = 6;

/**
 * Checks that this version of the package can read a state. A state that has not changed a server yet always passes.
 * @param subject the state's name in the error, e.g. `backup 20260101T000000Z`
 * @throws StatusError
 */
export function requireFormat(exported: StateExport, subject: string): void {
  const state = resourcesOf(exported);
  const { format } =
    readStash<{ format: number }>(state, formatRecord.name, z.object({ format: z.int() })) ?? {};
  const newest = formatRecord.input.format;
  if (format === undefined) {
    // An update runs these actions only after it has stored the format.
    if (state.some(({ type }) => /^consortium:(gate:\w*Preflight|index:Revision)$/.test(type)))
      throw damaged(formatRecord.name, "missing");
  } else if (format < oldestFormat || format > newest)
    throw new StatusError(
      `${subject} has format ${format}, but this version of consortium reads only the formats ${oldestFormat} to ${newest}. Nothing was changed. Install the version that wrote it`,
    );
}
