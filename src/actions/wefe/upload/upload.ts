import { randomBytes } from "node:crypto";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { type Pack, pack } from "tar-stream";
import { digestCacheFile, withDigestCache } from "../../../artifacts/wefe/digest-cache.js";
import { type ReadPackage, readPackage } from "../../../artifacts/wefe/read-package.js";
import { sha256 } from "../../../protocols/formats/sha256.js";
import type { Host } from "../../../runtime/host.js";
import { limits } from "../../../runtime/limits.js";
import { logProgress } from "../../../runtime/scope.js";
import { asRoot, outputOf } from "../../../runtime/shell.js";
import { type Connection, dial } from "../../../runtime/ssh/index.js";
import { entriesBelow, entryAt } from "../../../topology/wefe/plan/package/entries.js";
import type { PackageFiles } from "../../../topology/wefe/plan/package/types.js";
import type { Action } from "../../action.js";
import { formatTransfer } from "../../images/progress.js";
import {
  compareCommand,
  parseCompared,
  removeCommand,
  unpackCommand,
  uploadMarkerText,
  type WantedFile,
} from "./scripts.js";
import type { RemoveFilesSpec, UploadFilesSecrets, UploadFilesSpec } from "./specs.js";

/** Uploads a vendor's files and the generated files to one server. See {@link UploadFilesSpec}. */
export const uploadFilesAction: Action<UploadFilesSpec, UploadFilesSecrets> = {
  async run(spec, secrets) {
    // The action runs in the project directory, like the Pulumi program.
    const reading = await withDigestCache(digestCacheFile, (known) => readPackage(spec.package.path, known));
    if (!reading.ok)
      throw new Error(reading.findings.map(({ message, remedy }) => `${message}. ${remedy}`).join("\n"));
    if (reading.files.digest !== spec.package.sha256)
      throw new Error(
        `${spec.package.path} has changed since the preview: sha256 ${reading.files.digest}, expected ${spec.package.sha256}`,
      );
    await using connection = await dial(spec.server.ssh);
    return await uploadPackageFiles(connection, spec, reading.files, secrets);
  },
};

/**
 * Runs the action over an open connection.
 * @param base prefix of the marker's path: "" on a server, a temporary directory in tests.
 * @returns statistics, and the run ID stored in the marker: a later removal deletes only the files of this run
 * @throws Error with the server's name and output
 */
export async function uploadPackageFiles(
  connection: Connection,
  spec: UploadFilesSpec,
  source: ReadPackage,
  secrets: UploadFilesSecrets,
  base = "",
): Promise<UploadRun & { readonly placed: number; readonly kept: number; readonly bytes: number }> {
  const files = collectUploadFiles(spec, source, secrets);
  const listing = files.map(({ mode, sha256, path }) => `${mode} ${sha256} ${path}\n`).join("");
  const comparing = compareCommand(spec, base);
  const compared = await runAsRoot(connection, spec, comparing, listing, "comparing the uploaded files");
  const { differing, foreign } = parseCompared(compared);
  if (foreign.length > 0) throw new Error(foreignText(spec, foreign));
  const run = randomBytes(8).toString("hex");
  const sent = files.filter(({ path }) => differing.has(path));
  const bytes = sent.reduce((sum, { size }) => sum + size, 0);
  const started = Date.now();
  const archive = pack();
  const writing = write(
    archive,
    sent,
    source,
    uploadMarkerText(spec, { digest: sha256(listing), run, files }),
  );
  // A broken connection fails the command first, and its error is more informative than the archive's.
  writing.catch(() => archive.destroy());
  await runAsRoot(connection, spec, unpackCommand(spec, base), Readable.from(archive), "uploading files");
  await writing;
  if (sent.length > 0)
    logProgress(
      `${spec.server.name}: ${sent.length} files under ${spec.root}, ${formatTransfer(bytes, started)}`,
    );
  return { run, placed: sent.length, kept: files.length - sent.length, bytes };
}

/** The run ID, which an upload prints and its removal reads. */
interface UploadRun {
  readonly run: string;
}

function foreignText({ stack, root, server }: UploadFilesSpec, foreign: readonly string[]): string {
  return [
    `${server.name}: ${root} has files that stack ${stack} did not upload and that differ from the planned files; nothing was changed:`,
    ...foreign.map((path) => `  ${root}/${path}`),
    `Another installation or stack created these files. Stop the services that use the files, then move the directory, e.g. on ${server.name}: sudo mv ${root} ${root}.before`,
    "Then run pulumi up again.",
  ].join("\n");
}

/** Removes the files that {@link uploadFilesAction} uploaded for the same resource. Other files are left unchanged. */
export const removeFiles: Action<
  RemoveFilesSpec,
  Record<string, never>,
  Readonly<Record<string, string | undefined>>
> = {
  async run(spec, _secrets, uploaded) {
    await using connection = await dial(spec.server.ssh);
    const command = removeCommand(spec, uploaded?.run);
    const removed = await runAsRoot(connection, spec, command, "", "removing the uploaded files");
    return removed.trim() === "kept" ? { kept: spec.root } : { removed: spec.root };
  },
};

async function write(
  archive: Pack,
  files: readonly UploadFile[],
  source: ReadPackage,
  stamp: string,
): Promise<void> {
  for (const { path, mode, size, content } of files) {
    const entry = archive.entry({ ...common, name: `files/${path}`, mode: Number.parseInt(mode, 8), size });
    await pipeline(content.kind === "text" ? [content.text] : source.content(content.path), entry);
  }
  archive.entry({ ...common, name: ".stamp", mode: 0o644 }, stamp);
  archive.finalize();
}

/** Fixed ownership and modification time, which make the archive reproducible. */
const common = { uid: 0, gid: 0, uname: "", gname: "", mtime: new Date(0) };

async function runAsRoot(
  connection: Connection,
  { server }: { readonly server: Host },
  command: string,
  stdin: string | Readable,
  what: string,
): Promise<string> {
  const result = await connection.exec(asRoot(server.ssh.user, command), {
    stdin,
    timeoutSeconds: limits.transferSeconds,
  });
  return outputOf(server.name, what, result);
}

/** A file to upload, and the source of its content. */
export type UploadFile = WantedFile & {
  readonly size: number;
  readonly content:
    | { readonly kind: "package"; readonly path: string }
    | { readonly kind: "text"; readonly text: string };
};

/**
 * Returns the files to upload, sorted by path: the package files under `sources` and the generated files, which take
 * precedence. A symbolic link in the package is resolved to its target: a file, or a directory with all its contents.
 * @throws Error if a source path contains no files or a required secret is missing
 */
export function collectUploadFiles(
  { sources, texts }: Pick<UploadFilesSpec, "sources" | "texts">,
  files: Pick<PackageFiles, "entries">,
  secrets: UploadFilesSecrets,
): UploadFile[] {
  const placed = new Map<string, UploadFile>();
  for (const source of sources) {
    const below = entriesBelow(files, source).filter((entry) => entry.kind === "file");
    if (below.length === 0) throw new Error(`the package has no file at ${source}`);
    for (const { path, mode, sha256, size } of below)
      placed.set(path, {
        path,
        mode: `0${(mode & 0o777).toString(8).padStart(3, "0")}`,
        sha256,
        size,
        content: { kind: "package", path: entryAt(files, path)?.path ?? path },
      });
  }
  for (const { path, mode, from } of texts) {
    const text = "text" in from ? from.text : secrets.texts?.[from.secret];
    if (text === undefined) throw new Error(`${path}: its content is missing from the action's secrets`);
    const content = { kind: "text", text } as const;
    placed.set(path, { path, mode, sha256: sha256(text), size: Buffer.byteLength(text), content });
  }
  return [...placed.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
}
