import { sha256 } from "../sha256.js";

/**
 * Returns the resource name of an image, e.g. `mycc-1f0c3a9e`. Each reference gets its own resource. If the resource
 * were replaced instead, a failed update would leave a pending delete of the old image, and Docker rejects that delete
 * once a rollback uses the image again.
 */
export function imageResourceName(reference: string): string {
  return `${repositoryName(reference)}-${sha256(reference).slice(0, 8)}`;
}

/**
 * Returns the resource name used in older states, kept as an alias. A name without a digest is unchanged, so
 * `wefe/mysql:5.7` and `bitnami/mysql:8` differ. A reference by digest is shortened to its last path segment, unless
 * another image has that name.
 * @param others names of all images of the server, possibly including this one
 */
export function deliveryName(image: string, others: readonly string[]): string {
  const short = lastPathSegment(image);
  if (short === undefined) return image;
  const taken = others.some((other) => {
    const word = lastPathSegment(other);
    return word === undefined ? other === short : word === short && other < image;
  });
  return taken ? image : short;
}

/** Returns the last path segment of a reference by digest, without its tag. Undefined for other names. */
function lastPathSegment(image: string): string | undefined {
  return image.includes("@") ? repositoryName(image) : undefined;
}

function repositoryName(reference: string): string {
  return reference.replace(/^.*\/|[@:].*$/g, "");
}
