import { relative, resolve } from "node:path";
import { commonAncestor, unreadableSource } from "../../source-files.js";
import { goModuleOf, inspectGo } from "./go.js";
import { inspectJava } from "./java.js";
import { inspectNode } from "./node.js";
import { type Inspected, SourceError, SourceTree } from "./tree.js";
import type { DetectedSource, SourceProblem, Toolchain } from "./types.js";

type BuildType = Toolchain["type"];

interface SourceType {
  /** The files that identify it. */
  readonly manifests: readonly string[];
  /** Local build output, which must not make the image depend on the operator's machine. */
  readonly ignore: readonly string[];
  inspect(tree: SourceTree, main: string): Inspected;
}

/** In order of precedence. */
const sourceTypes: Readonly<Record<BuildType, SourceType>> = {
  go: { manifests: ["go.mod"], ignore: [], inspect: inspectGo },
  maven: {
    manifests: ["pom.xml"],
    ignore: ["target", "*/target"],
    inspect: (tree, main) => inspectJava(tree, main, "maven"),
  },
  gradle: {
    manifests: ["build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts"],
    ignore: ["build", "*/build", "**/.gradle"],
    inspect: (tree, main) => inspectJava(tree, main, "gradle"),
  },
  node: {
    manifests: ["package.json"],
    ignore: [
      "**/node_modules",
      "coverage",
      ".nyc_output",
      ".pnp.*",
      ".yarn/install-state.gz",
      ".yarn/unplugged",
    ],
    inspect: inspectNode,
  },
};

/**
 * Reads the toolchain and the shared modules that a chaincode's source declares, and checks that it can run as a service.
 * @param path relative to the project directory
 * @param stated the value of `build.type`
 */
export function inspectSource(
  project: string,
  path: string,
  stated: BuildType | undefined,
): {
  readonly type?: BuildType | undefined;
  readonly detected?: DetectedSource;
  readonly problem?: SourceProblem;
} {
  const main = resolve(project, path);
  const treeOf = (one: BuildType) => new SourceTree(resolve(project), sourceTypes[one].ignore);
  const types = stated ? [stated] : (Object.keys(sourceTypes) as BuildType[]);
  let type = stated;
  try {
    type =
      types.find((one) => treeOf(one).present(main, ...sourceTypes[one].manifests).length > 0) ??
      types.find(
        (one) => one === "go" && goModuleOf(main) && treeOf(one).files(main, /^[^/]+\.go$/).length > 0,
      );
    if (type) return { type, detected: relativeTo(main, sourceTypes[type].inspect(treeOf(type), main)) };
    throw new SourceError({
      message: `the directory has no ${types.map((one) => sourceTypes[one].manifests[0]).join(" or ")}`,
      found: path,
      allowed: "a main package in a Go module, an npm package, or a Maven or Gradle project",
      remedy: "correct the path, or name your own Dockerfile in build.dockerfile",
    });
  } catch (error) {
    return {
      type: type ?? stated,
      problem: error instanceof SourceError ? error.problem : unreadableSource(path, error),
    };
  }
}

function relativeTo(main: string, { units, ...toolchain }: Inspected): DetectedSource {
  const root = commonAncestor(
    main,
    units.flatMap(({ manifests }) => manifests),
  );
  const name = (path: string) => {
    const found = relative(root, path) || ".";
    if (!/\p{Cc}/u.test(found)) return found;
    throw new SourceError({
      message: "a Dockerfile cannot name a path with a control character",
      found,
      allowed: "names without line breaks or other control characters",
      remedy: "rename it",
    });
  };
  return {
    ...toolchain,
    root: relative(main, root) || ".",
    main: name(main),
    ignore: sourceTypes[toolchain.type].ignore,
    units: units.map((unit) => ({
      ...unit,
      directory: name(unit.directory),
      manifests: unit.manifests.map(name),
      modules: unit.modules.map((module) => ({ ...module, directory: name(module.directory) })),
    })),
  };
}
