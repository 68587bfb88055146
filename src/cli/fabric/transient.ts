import { FileError } from "../../files/file-error.js";
import { jsonMembers } from "../../files/json.js";
import { inputLimits } from "../../files/limits.js";
import { readText, readTextFrom } from "../../files/read.js";
import { UsageError } from "../../operations/errors.js";

/**
 * Reads transient data from a file, or for `-` from standard input. A chaincode may hash or store the bytes, so numbers
 * and the order of keys stay as they are written.
 * @throws UsageError that quotes neither the data nor the file's name, which may be the data itself
 */
export async function readTransient(file: string): Promise<Record<string, Uint8Array>> {
  try {
    const members = jsonMembers(
      file === "-"
        ? await readTextFrom(process.stdin, inputLimits.transientData.most)
        : readText(file, inputLimits.transientData.most),
    );
    if (!members)
      throw new FileError("it is not a JSON object", 'write one such as {"asset_properties": {"size": 5}}');
    // The protobuf library keeps a map in a plain object, and would silently drop this key.
    if (members.has("__proto__")) throw new FileError("the key __proto__ cannot be sent", "rename it");
    return Object.fromEntries(
      [...members].map(([key, json]) => [key, Buffer.from(json.startsWith('"') ? JSON.parse(json) : json)]),
    );
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const advice = error.reason === "missing" ? "Name a JSON file, or - for standard input" : error.advice;
    throw new UsageError(`--transient: ${error.message}. ${advice}`);
  }
}
