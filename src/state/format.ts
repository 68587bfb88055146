import { z } from "zod";
import type { StateExport } from "./export.js";
import { readStash } from "./read.js";
import { damaged, formatRecord, StatusError } from "./records.js";
import { resourcesOf } from "./resources.js";

/** The last commit that handles each earlier format. Format 0 has no {@link formatRecord}. */
const lastCommits = ["3b87ab20", "cbb5acf8", "ee88d609", "7c58baf0", "6194277d", "2fd696b0"];

/**
 * Checks that this version of the package can read a state. A state that has not changed a server yet always passes.
 * @param subject the state's name in the error, e.g. `backup 20260101T000000Z`
 * @throws StatusError
 */
export function requireFormat(exported: StateExport, subject: string): void {
  const state = resourcesOf(exported);
  const { format } = Object(readStash(state, formatRecord.name, z.unknown()));
  const supported = formatRecord.input.format;
  if (format === supported) return;
  // An update runs these actions only after it has stored the format.
  if (
    format === undefined &&
    state.some(({ type }) => /^consortium:(gate:\w*Preflight|index:Revision)$/.test(type))
  )
    throw damaged(formatRecord.name, "missing");
  const deployed = /(consortium\/step'\)"|steps\/run\.mjs) (revision|preflight|cluster-preflight)$/;
  if (format === undefined && !state.some(({ outputs }) => deployed.test(String(outputs?.create)))) return;
  const commit = lastCommits[format ?? 0];
  throw new StatusError(
    commit
      ? `${subject} is older than format ${supported} and cannot be upgraded. Nothing was changed. Use commit ${commit} of consortium, the last one that handles it`
      : `${subject} has format ${Number(format)}, but this version of consortium reads only format ${supported}. Nothing was changed. Install the version that wrote it`,
  );
}
