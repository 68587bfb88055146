import { readFileSync } from "node:fs";
import { pack } from "tar-stream";
import type { Fields } from "../rpc/fields.js";
import type { InputFailure } from "../rpc/kind.js";

/** The inputs that can provide a file's content. */
const sources = ["content", "contentBase64", "source"] as const;

/** Validates a container's uploads. Unknown values are skipped. */
export function checkUploads(uploads: readonly Fields[]): InputFailure[] {
  return uploads.flatMap((upload, i) => {
    const property = `uploads[${i}]`;
    const given = sources.filter((key) => upload.has(key));
    const reasons: string[] = [];
    if (given.length !== 1)
      reasons.push(`exactly one of ${sources.join(", ")} must be set, but ${given.length} are set`);
    if (upload.text("content") === "" || upload.text("contentBase64") === "")
      reasons.push("the content is empty, and the Docker provider cannot upload an empty file");
    const permissions = upload.text("permissions");
    if (permissions !== undefined && !/^0?[0-7]{3,4}$/.test(permissions))
      reasons.push(`permissions "${permissions}" are not octal digits such as 0600`);
    for (const key of ["owner", "group"] as const)
      if (upload.has(key) && !/^\d+$/.test(upload.text(key) ?? ""))
        reasons.push(`${key} "${upload.text(key)}" is a name; use the numeric id inside the container`);
    return reasons.map((reason) => ({ property, reason: `${upload.text("file") ?? property}: ${reason}` }));
  });
}

/** Packs a container's uploads into one tar, for extraction at `/`. */
export async function uploadsTar(uploads: readonly Fields[]): Promise<Buffer> {
  const tar = pack();
  for (const upload of uploads) {
    const permissions = upload.text("permissions");
    const mode =
      permissions === undefined
        ? upload.flag("executable") === true
          ? 0o744
          : 0o644
        : Number.parseInt(permissions, 8);
    tar.entry(
      {
        name: upload.requiredText("file").replace(/^\/+/, ""),
        mode,
        uid: upload.number("owner") ?? 0,
        gid: upload.number("group") ?? 0,
        mtime: new Date(0),
      },
      contentOf(upload),
    );
  }
  tar.finalize();
  const pieces: Buffer[] = [];
  for await (const piece of tar) pieces.push(Buffer.from(piece as Uint8Array));
  return Buffer.concat(pieces);
}

function contentOf(upload: Fields): Buffer {
  const content = upload.text("content");
  if (content !== undefined) return Buffer.from(content);
  const base64 = upload.text("contentBase64");
  return base64 === undefined ? readFileSync(upload.requiredText("source")) : Buffer.from(base64, "base64");
}
