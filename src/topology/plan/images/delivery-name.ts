import { sha256 } from "../../../protocols/formats/sha256.js";

/**
 * Returns the resource name of an image, e.g. `mycc-1f0c3a9e`. Each reference gets its own resource. If the resource
 * were replaced instead, a failed update would leave a pending delete of the old image, and Docker rejects that delete
 * once a rollback uses the image again.
 */
export function imageResourceName(reference: string): string {
  return `${reference.replace(/^.*\/|[@:].*$/g, "")}-${sha256(reference).slice(0, 8)}`;
}
