import type { Host } from "../../../runtime/host.js";

/** The files that Docker receives for a build. Their content identifies the image. */
export interface BuildContext {
  /** Relative to the project directory. Absent if the build has no source. */
  readonly directory?: string;
  /** A built-in Dockerfile, or the path of one relative to `directory`. */
  readonly dockerfile: { readonly text: string } | { readonly file: string };
  /** The directory that Docker sees as the context, relative to `directory`. Default: `directory`. */
  readonly root?: string;
  /** The directories below `root` that are shipped, each with further patterns and its own .dockerignore. Default: `root`. */
  readonly modules?: readonly { readonly directory: string; readonly ignore: readonly string[] }[];
  /** Files and directories below `root` that are shipped even if they are outside the modules. */
  readonly manifests?: readonly string[];
  /** Patterns that apply before those in a module's .dockerignore. */
  readonly ignore: readonly string[];
  /** Subdirectories of `directory` that are included even if .dockerignore lists them. */
  readonly include: readonly string[];
}

/** An archive with a project's released binaries. */
export interface ReleaseArchive {
  /** Its key in the lock file. It omits the location, so that a mirror or a local copy must have the pinned content. */
  readonly key: string;
  /** A URL, or a path relative to the project directory. */
  readonly location: string;
  /** In hex. Absent until it is pinned. */
  readonly sha256?: string | undefined;
}

/** The name of a {@link ReleaseArchive} in a build context. */
export const releaseFileName = "release.tar.gz";

/** How to build an image. */
export interface ImageBuild {
  readonly context: BuildContext;
  /** By architecture. Such a build only unpacks the archive, so each server runs it for itself. */
  readonly releases?: Readonly<Record<string, ReleaseArchive>>;
  /** Names of the base images in the catalogue, by the build argument that receives the reference. */
  readonly bases: Readonly<Record<string, string>>;
  readonly args: Readonly<Record<string, string>>;
  readonly network?: string | undefined;
  /** The server that builds. Default: the operator's machine. */
  readonly server?: string | undefined;
  /** Limits of each RUN instruction. Default: none. */
  readonly limits?: { readonly memoryBytes: number; readonly cpus: number } | undefined;
  /** The repository to push to. Default: the image is loaded on each server. */
  readonly repository?: string | undefined;
  /** The architecture on a cluster. */
  readonly architecture: string;
}

/** A base image. One from an archive is loaded under its reference. */
export interface BaseImage {
  readonly name: string;
  readonly reference: string;
  readonly archived?: { readonly archive: string; readonly id: string };
}

/** A build whose source was read. */
export interface ResolvedBuild extends Omit<ImageBuild, "bases" | "server"> {
  /** SHA-256 of the context's files and the Dockerfile. */
  readonly checksum: string;
  /** 12 hex digits that identify the checksum, the base images and the build arguments. */
  readonly id: string;
  readonly bases: Readonly<Record<string, BaseImage>>;
  readonly builder?: Host | undefined;
}
