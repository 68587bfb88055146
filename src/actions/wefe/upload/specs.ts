import type { Host } from "../../../runtime/host.js";

/** A generated file that is added to the package's files or replaces one. */
export interface UploadText {
  /** Relative to the root. */
  readonly path: string;
  readonly mode: "0600" | "0644" | "0755";
  /** The file's content or, for a secret file, its key in the action's secrets. */
  readonly from: { readonly text: string } | { readonly secret: string };
}

/** The root directory of an upload on one server. */
export interface UploadRoot {
  readonly stack: string;
  /** The name of the upload, which is unique on the server and names the marker file, e.g. `wefe`. */
  readonly name: string;
  /** Absolute directory on the server, e.g. `/opt/wefe`. */
  readonly root: string;
}

/**
 * `upload-files`: uploads the vendor package files that a server's services mount, together with the generated files.
 * Up-to-date files are skipped, and obsolete files of earlier runs are removed. If the upload would overwrite a file
 * that the stack does not manage, the action fails before it sends anything.
 */
export interface UploadFilesSpec extends UploadRoot {
  readonly server: Host;
  /** The package, relative to the project, and its checksum. */
  readonly package: { readonly path: string; readonly sha256: string };
  /** Files and directories of the package, included recursively. */
  readonly sources: readonly string[];
  readonly texts: readonly UploadText[];
  /** Digest of all uploaded files. It makes the action run again when only the package's content changes. */
  readonly digest: string;
}

/** Contents of the secret files, by their names in the spec. */
export interface UploadFilesSecrets {
  readonly texts?: Readonly<Record<string, string>>;
}

/** `remove-files`: removes the files that `place-files` uploaded. */
export interface RemoveFilesSpec extends UploadRoot {
  readonly server: Host;
}
