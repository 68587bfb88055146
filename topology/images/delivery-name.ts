import { sha256 } from "../sha256.js";

/**
 * Resource name of an image, e.g. `mycc-1f0c3a9e`. A new reference must be a new resource: replacing one leaves a pending
 * delete of the old image after a failed update, and Docker refuses that delete once a rollback uses the image again.
 */
export function imageResourceName(reference: string): string {
  return `${repositoryName(reference)}-${sha256(reference).slice(0, 8)}`;
}

/**
 * The resource name in older states, kept as an alias. A name without a digest is used as it is:
 * `wefe/mysql:5.7` and `bitnami/mysql:8` differ. An image named by digest gets the last part of its name, as in earlier
 * versions, so that running networks keep their resources; only if another image has that name does it get its full
 * name.
 * @param others names of all images of the server, possibly including this one
 */
export function deliveryName(image: string, others: readonly string[]): string {
  const short = lastWord(image);
  if (short === undefined) return image;
  const taken = others.some((other) => {
    const word = lastWord(other);
    return word === undefined ? other === short : word === short && other < image;
  });
  return taken ? image : short;
}

/** The last part of a reference by digest, without its tag. Undefined for other names. */
function lastWord(image: string): string | undefined {
  return image.includes("@") ? repositoryName(image) : undefined;
}

function repositoryName(reference: string): string {
  return reference.replace(/^.*\/|[@:].*$/g, "");
}
