import { posix } from "node:path";
import { buffer } from "node:stream/consumers";
import { extract } from "tar-stream";
import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import {
  entryAt,
  type FoundEntry,
  listingDigest,
  validateEntries,
} from "../../../../src/topology/wefe/plan/package/entries.js";
import type { PackageEntry, PackageFiles } from "../../../../src/topology/wefe/plan/package/types.js";

/** Builds an in-memory package from texts by path. `null` is an empty directory, `{ link }` a symbolic link. */
export function packageOf(
  contents: Readonly<Record<string, string | null | { readonly link: string }>>,
): PackageFiles {
  const members = Object.entries(contents).map(
    ([path, content]): Member => ({
      path,
      kind: content === null ? "directory" : typeof content === "string" ? "file" : "link",
      mode: 0o644,
      content: Buffer.from(typeof content === "string" ? content : ""),
      target: content !== null && typeof content !== "string" ? content.link : "",
    }),
  );
  return filesOf(members, listingDigest);
}

/** Reads a package from an in-memory tar. */
export async function packageOfTar(tar: Buffer): Promise<PackageFiles> {
  const reader = extract();
  reader.end(tar);
  const members: Member[] = [];
  for await (const entry of reader) {
    const { name: path, type, mode = 0, linkname } = entry.header;
    const kind = type === "symlink" ? "link" : type === "directory" ? "directory" : "file";
    members.push({ path, kind, mode, content: await buffer(entry), target: linkname ?? "" });
  }
  return filesOf(members, () => sha256(tar));
}

interface Member extends Pick<FoundEntry, "path" | "kind" | "mode" | "target"> {
  /** Empty for directories and links. */
  readonly content: Buffer;
}

function filesOf(
  members: readonly Member[],
  digestOf: (found: readonly PackageEntry[]) => string,
): PackageFiles {
  const { root, entries, found, findings } = validateEntries(
    members.map(({ content, ...member }) => ({
      ...member,
      size: content.length,
      sha256: member.kind === "file" ? sha256(content) : "",
    })),
  );
  if (findings.length > 0)
    throw new Error(findings.map(({ path, message }) => `${path}: ${message}`).join("\n"));
  return {
    entries,
    digest: digestOf(found),
    text(path) {
      const entry = entryAt({ entries }, path);
      if (entry?.kind !== "file") return undefined;
      const at = posix.join(root, entry.path);
      return members.find((member) => posix.normalize(member.path) === at)?.content.toString();
    },
  };
}
