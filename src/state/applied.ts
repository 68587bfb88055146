/** The output `applied` of an action, which repeats its spec because a program can read only outputs. */

import { gunzipSync, gzipSync } from "node:zlib";

/** Returns the output for a spec in JSON. Each checkpoint writes it, and a spec has the same certificates several times. */
export const appliedOutput = (json: string): string => gzipSync(json).toString("base64");

/** Returns the spec in JSON. Format 6 has stored it uncompressed. @throws Error if the output is damaged */
export function appliedJson(output: string): string {
  return output.startsWith("{") ? output : gunzipSync(Buffer.from(output, "base64")).toString();
}
