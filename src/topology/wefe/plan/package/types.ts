/**
 * A vendor's package as plain data: its files, and the services that its compose files define. These types hold the
 * vendor's values, before the planner changes them.
 */
import type { ContainerOptions, Healthcheck } from "../../../plan/model/service.js";

/** A line of one of the package's files. */
export interface SourceLocation {
  /** Path in the package. */
  readonly file: string;
  /** 1-based. */
  readonly line: number;
}

/** An entry of the package. Paths are relative to its root, without `./`. */
export type PackageEntry =
  | {
      readonly kind: "file";
      readonly path: string;
      /** Permission bits, e.g. `0o755`. */
      readonly mode: number;
      /** Bytes. */
      readonly size: number;
      /** Checksum of the content in hexadecimal. */
      readonly sha256: string;
    }
  | { readonly kind: "directory"; readonly path: string; readonly mode: number }
  | {
      readonly kind: "link";
      readonly path: string;
      /** The link target as written. It always points inside the package. */
      readonly target: string;
    };

/** The files of a package, from a tar or a directory. */
export interface PackageFiles {
  /** Keyed and sorted by path. */
  readonly entries: ReadonlyMap<string, PackageEntry>;
  /** Checksum in hexadecimal: of the tar, or of the directory's listing. */
  readonly digest: string;
  /** Returns a file's text, following links, or undefined if it is missing or too large. U+FFFD replaces bytes that are not UTF-8. */
  text(path: string): string | undefined;
}

/** A port that a service publishes on its server; always TCP. */
export interface VendorPort {
  /** Host address to bind to. Default: all addresses. */
  readonly address?: string;
  readonly published: number;
  /** Port in the container. */
  readonly target: number;
  /** `name` of the long form. */
  readonly name?: string;
}

/** A mount of a service. */
export type VendorMount =
  /** Package content: uploaded to the server, then bind-mounted. */
  | {
      readonly kind: "package";
      /** Path in the package. */
      readonly source: string;
      readonly path: string;
      readonly access: "read" | "write";
    }
  /** One of a few allowed system files, bind-mounted. */
  | { readonly kind: "system"; readonly source: string; readonly path: string; readonly access: "read" }
  /** Data: a volume that the stack manages. */
  | {
      readonly kind: "data";
      /** As written: a host path or a volume name; empty for an anonymous volume. */
      readonly source: string;
      /** Name for the volume, the same for the same source in every service of the package. */
      readonly volume: string;
      readonly path: string;
      readonly access: "read" | "write";
    };

/** A service's startup dependency. */
export interface VendorDependency {
  readonly service: string;
  readonly condition: "started" | "healthy";
  /** Whether the service may start if the dependency is not part of the stack. */
  readonly missing: "refused" | "allowed";
}

/** A service's network attachment. */
export type VendorAttachment =
  | { readonly kind: "host" }
  | { readonly kind: "none" }
  | {
      readonly kind: "bridge";
      /** Key in `networks`; `default` if none is given, `bridge` for Docker's default bridge. */
      readonly network: string;
      readonly aliases: readonly string[];
    };

/** One service of a package's compose files. */
export interface VendorService {
  /** Its key under `services`. */
  readonly name: string;
  /** Directory of its compose file; empty for the package root. */
  readonly folder: string;
  /** Location of its definition. */
  readonly place: SourceLocation;
  /** As written, e.g. `mysql:5.7.24`. */
  readonly image: string;
  /** The architecture from the `platform` key. */
  readonly platform?: "amd64" | "arm64";
  /** If empty, the image's default applies. */
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** `extra_hosts` as written: name → address, or `host-gateway`. */
  readonly hosts: Readonly<Record<string, string>>;
  readonly ports: readonly VendorPort[];
  readonly mounts: readonly VendorMount[];
  /** The limits that the file sets. The planner supplies the others. */
  readonly limits: {
    readonly memoryMiB?: number;
    readonly cpus?: number;
    /** The hard `nofile` limit. */
    readonly openFiles?: number;
  };
  readonly dependsOn: readonly VendorDependency[];
  readonly containerName?: string;
  readonly attachment: VendorAttachment;
  /** Default: 10, as in Docker. */
  readonly stopSeconds: number;
  /** `disabled` also turns off the image's own check. */
  readonly healthcheck?: Healthcheck | "disabled";
  readonly options: ContainerOptions;
}

/** A network that a compose file defines. */
export interface VendorNetwork {
  readonly name: string;
  readonly place: SourceLocation;
  /** IPv4 range, e.g. `172.30.0.0/16`. If absent, Docker chooses. */
  readonly subnet?: string;
  /** `external`: defined in another file of the package, or pre-existing. */
  readonly owner: "package" | "external";
}
