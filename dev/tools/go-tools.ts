import { existsSync } from "node:fs";
import { copyFile, cp, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { readCacheKey, writeCacheKey } from "./cache-key.js";
import { computeChecksum } from "./checksum.js";

/** The version of the Pulumi CLI. It equals that of `@pulumi/pulumi` in package.json. */
export const pulumiVersion = "3.280.0";
/** The version that the Fabric binaries report. They are built from a later commit on the release-2.5 branch. */
export const fabricVersion = "2.5.0";
/** CNCF distribution registry. */
export const registryVersion = "3.1.5";
/** Linter for GitHub workflow files. */
export const actionlintVersion = "1.7.12";

/** Programs built from one pinned go.mod under `dev/tools/`. */
export interface GoTools {
  /** Directory under `dev/tools/`. */
  readonly name: string;
  readonly packages: readonly string[];
  readonly ldflags: string;
  /** Bug fixes backported from later versions. */
  readonly patches?: readonly SourcePatch[];
}

/** A patch: a line of a module's source, and its replacement. */
export interface SourcePatch {
  readonly module: string;
  /** Path in the module. */
  readonly file: string;
  readonly line: string;
  readonly by: string;
}

/**
 * An orderer of Fabric 2.5.0 to 2.5.2 can deadlock when it reads a consenter change from its log. Since 2.5.3, the
 * goroutine that writes the log also syncs it (hyperledger/fabric#4201).
 */
const raftLogPatches: readonly SourcePatch[] = [
  {
    module: "github.com/hyperledger/fabric",
    file: "orderer/consensus/etcdraft/chain.go",
    line: "c.Node.storage.WALSyncC <- struct{}{}",
    by: "",
  },
  {
    module: "github.com/hyperledger/fabric",
    file: "orderer/consensus/etcdraft/node.go",
    line: "n.chain.applyC <- apply{rd.CommittedEntries, rd.SoftState}",
    by: `for _, entry := range rd.CommittedEntries {
					if entry.Type != raftpb.EntryNormal {
						if err := n.storage.Sync(); err != nil {
							n.logger.Errorf("Failed to sync raft log: %s", err)
						}
						break
					}
				}
				n.chain.applyC <- apply{rd.CommittedEntries, rd.SoftState}`,
  },
];

export const pulumiTool: GoTools = {
  name: "pulumi",
  packages: ["github.com/pulumi/pulumi/pkg/v3/cmd/pulumi"],
  ldflags: `-X github.com/pulumi/pulumi/sdk/v3/go/common/version.Version=v${pulumiVersion}`,
};

/** Its go.mod has the gRPC version of Fabric 2.5.6, the oldest that the rule `raft-version` allows. */
export const fabricTools: GoTools = {
  name: "fabric",
  packages: [
    ...["configtxgen", "configtxlator", "cryptogen", "orderer", "osnadmin", "peer"].map(
      (program) => `github.com/hyperledger/fabric/cmd/${program}`,
    ),
    "consortium/tools/fabric/config-oracle",
  ],
  ldflags: `-X github.com/hyperledger/fabric/common/metadata.Version=${fabricVersion}`,
  patches: raftLogPatches,
};

export const registryTool: GoTools = {
  name: "registry",
  packages: ["consortium/tools/registry"],
  ldflags: `-X github.com/distribution/distribution/v3/version.version=v${registryVersion}`,
};

export const actionlintTool: GoTools = {
  name: "actionlint",
  packages: ["github.com/rhysd/actionlint/cmd/actionlint"],
  // Without this flag, actionlint reports the version of the main module, which here is the wrapper in dev/tools/.
  ldflags: `-X github.com/rhysd/actionlint.version=v${actionlintVersion}`,
};

/** The directory of the built binaries. */
export const toolFolder: string = cachePath("tools", "bin");

/** The packages in which the programs spend their time. */
const hotPackages = [
  "std",
  "google.golang.org/protobuf/...",
  "github.com/hyperledger/...",
  "github.com/pulumi/pulumi/sdk/...",
  "github.com/pulumi/pulumi/pkg/v3/resource/...",
];

/**
 * Builds static binaries without debug information. Only hot packages are inlined, because inlining takes a third of
 * the compile time, and most of Pulumi's code is cloud SDKs that never run here. All builds use the same flags, so that
 * they share the compiled standard library.
 */
export async function goBuild(
  folder: string,
  args: readonly string[],
  onLine: (line: string) => void,
): Promise<void> {
  const gcflags = ["all=-dwarf=false -l", ...hotPackages.map((pattern) => `${pattern}=-dwarf=false`)];
  const build = ["go", "build", "-v", "-trimpath", ...gcflags.map((flags) => `-gcflags=${flags}`), ...args];
  // Pulumi's build is the longest, and parts of it use only one CPU. With a lower priority, the other builds use the idle one.
  await run(["nice", "-n", basename(folder) === pulumiTool.name ? "0" : "10", ...build], {
    cwd: folder,
    env: { CGO_ENABLED: "0", GOFLAGS: "-mod=readonly -buildvcs=false" },
    onLine,
  });
}

/**
 * Builds the missing or outdated binaries of a group, and returns whether all were up to date. Go verifies the module
 * checksums in go.sum.
 * @param only the names of the programs to build. Default: all
 */
export async function ensureGoTools(
  tools: GoTools,
  onLine: (line: string) => void,
  only?: readonly string[],
): Promise<"present" | "created"> {
  const folder = checkoutPath("dev", "tools", tools.name);
  const inputs = await computeChecksum(
    ["go.mod", "go.sum", "main.go", "config-oracle/main.go"]
      .map((file) => join(folder, file))
      .filter(existsSync),
    [tools.ldflags, process.arch, ...(tools.patches ? [JSON.stringify(tools.patches)] : [])],
  );
  const binaryOf = (path: string) => join(toolFolder, basename(path));
  if ((await readCacheKey(`go-${tools.name}`)) !== inputs)
    for (const path of tools.packages) await rm(binaryOf(path), { force: true });
  const missing = tools.packages.filter(
    (path) => (only?.includes(basename(path)) ?? true) && !existsSync(binaryOf(path)),
  );
  if (missing.length === 0) return "present";
  const partial = cachePath("tools", `partial-${tools.name}`);
  await mkdir(partial, { recursive: true });
  await mkdir(toolFolder, { recursive: true });
  const modfile = tools.patches ? ["-modfile", await patchModules(tools.patches, folder, partial)] : [];
  const ldflags = `-ldflags=-s -w ${tools.ldflags}`;
  await goBuild(folder, [...modfile, ldflags, "-o", `${partial}/`, ...missing], onLine);
  for (const path of missing) await rename(join(partial, basename(path)), binaryOf(path));
  await writeCacheKey(`go-${tools.name}`, inputs);
  await rm(partial, { recursive: true });
  return "created";
}

/**
 * Copies the modules and patches the copies, because Go does not build modified files in its module cache.
 * @returns the path of a go.mod that uses the copies
 */
async function patchModules(patches: readonly SourcePatch[], folder: string, work: string): Promise<string> {
  const own = join(work, "go.mod");
  await copyFile(join(folder, "go.mod"), own);
  await copyFile(join(folder, "go.sum"), join(work, "go.sum"));
  for (const module of new Set(patches.map((one) => one.module))) {
    await run(["go", "mod", "download", module], { cwd: folder });
    const original = await run(["go", "list", "-m", "-f", "{{.Dir}}", module], { cwd: folder });
    const copy = join(work, module.replaceAll("/", "-"));
    await rm(copy, { recursive: true, force: true });
    await cp(original.trim(), copy, { recursive: true });
    await run(["chmod", "-R", "u+w", copy]);
    await run(["go", "mod", "edit", "-replace", `${module}=${copy}`, own]);
    for (const { file, line, by } of patches.filter((one) => one.module === module)) {
      const text = await readFile(join(copy, file), "utf8");
      if (text.split(line).length !== 2)
        throw new Error(`${module}: ${file} must contain exactly one occurrence of ${line}`);
      await writeFile(
        join(copy, file),
        text.replace(line, () => by),
      );
    }
  }
  return own;
}
