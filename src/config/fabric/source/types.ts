import defaultImages from "../../default-images.json" with { type: "json" };
import type { Finding } from "../../findings.js";

/** Why a source cannot be built, or cannot run as a service. */
export type SourceProblem = Required<Pick<Finding, "message" | "found" | "allowed" | "remedy">>;

/** A problem of a source that can be built, and may be deployed already. The rule with that ID reports it. */
export interface SourceFinding extends SourceProblem {
  readonly rule: "chaincode-variables" | "chaincode-message-size" | "chaincode-dependencies";
}

/** What a chaincode's source declares. Its paths are relative to `root`, which is written as `.`. */
export type DetectedSource = Toolchain & {
  /** The directory that contains the chaincode and its shared modules, relative to the chaincode's `path`. */
  readonly root: string;
  /** The chaincode's `path`. */
  readonly main: string;
  /** In build order. Only Node.js has several. */
  readonly units: readonly BuildUnit[];
  /** Patterns of local build output, relative to each module. */
  readonly ignore: readonly string[];
  readonly findings: readonly SourceFinding[];
};

/** The versions are those in the tags of the official images. */
export type Toolchain =
  /** `serverMode` is the `NAME=value` without which the chaincode would connect to a peer. */
  | { readonly type: "go"; readonly go: string; readonly serverMode?: string | undefined }
  /** `start` is set if the chaincode starts a server itself. */
  | {
      readonly type: "node";
      readonly node: number;
      readonly start?: string | undefined;
      readonly serverMode?: string | undefined;
    }
  | { readonly type: "maven"; readonly java: number }
  | { readonly type: "gradle"; readonly gradle: string; readonly java: number };

/** Modules whose dependencies are fetched together, such as a workspace. */
export interface BuildUnit {
  readonly directory: string;
  /** The files and directories that are needed to fetch the dependencies. */
  readonly manifests: readonly string[];
  /** Each one follows its dependencies. `scripts` are those of its package.json that the build runs. */
  readonly modules: readonly { readonly directory: string; readonly scripts?: readonly string[] }[];
  /** `yarn@VERSION`, `pnpm@VERSION`, or `npm`. Absent without a lock file. */
  readonly packageManager?: string | undefined;
}

const versionOf = (name: keyof typeof defaultImages) => /:([\d.]+)/.exec(defaultImages[name])?.[1] ?? "";

/**
 * The versions for a source that declares none. Go's is also the minimum, because older ones get no security fixes.
 * Changing one redeploys every chaincode that uses it.
 */
export const defaultToolchain = {
  go: versionOf("base-go"),
  node: Number(versionOf("base-node")),
  java: Number(versionOf("base-jre")),
  maven: versionOf("base-maven"),
  gradle: versionOf("base-gradle"),
} as const;
