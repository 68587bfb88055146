import { existsSync } from "node:fs";
import { mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { build, type Plugin } from "esbuild";
import { z } from "zod";
import { cachePath, checkoutPath, root } from "../../../src/runtime/checkout.js";
import { nodeBundle } from "../../tools/bundle.js";
import { readCacheKey, writeCacheKey } from "../../tools/cache-key.js";
import { computeChecksum } from "../../tools/checksum.js";

const folder = cachePath("bundle");
/** The list of the bundle's input files, which bundle.mjs reads. */
const inputsFile = cachePath("bundle", "inputs.json");
const inputs = z.array(z.object({ path: z.string() }));

/** Sources that locate neighbouring files with `import.meta.url`. In a bundle, that URL would point to the bundle. */
const ownSources = /\/(components|src)\/.*\.ts$/;

/** Rewrites `import.meta.url` to the original source file's URL, as seen from the bundle's directory. */
const besideSources = (outdir: string): Plugin => ({
  name: "beside sources",
  setup({ onLoad }) {
    onLoad({ filter: ownSources }, async ({ path }) => {
      const text = await readFile(path, "utf8");
      if (relative(root, path).startsWith("node_modules") || !text.includes("import.meta.url"))
        return undefined;
      const url = `new URL(${JSON.stringify(relative(outdir, path))}, import.meta.url).href`;
      return { contents: text.replaceAll("import.meta.url", url), loader: "ts" };
    });
  },
});

/** Omits the gRPC clients in Fabric's protos, which would load @grpc/grpc-js before the first call. */
const messagesOnly: Plugin = {
  name: "messages only",
  setup({ onLoad }) {
    onLoad({ filter: /\/fabric-protos\/.*_grpc_pb\.js$/ }, () => ({ contents: "" }));
  },
};

/** Bundles the protocol bindings of the provider, whose process loads no other part of the SDK. */
const providerProtocol: Plugin = {
  name: "provider protocol",
  setup({ onResolve }) {
    onResolve({ filter: /^@pulumi\/pulumi\/proto\// }, ({ path, importer }) =>
      importer.endsWith("/src/provider/main.ts") ? { path: checkoutPath("node_modules", path) } : undefined,
    );
  },
};

/**
 * Bundles the Pulumi program, the CLI, the provider and the actions for bundle.mjs. Each entry point loads only the code that it uses.
 * @param others further entry points, by output name
 * @returns the input files, relative to the checkout
 */
export async function bundlePrograms(
  outdir: string,
  others: Readonly<Record<string, string>>,
): Promise<string[]> {
  const { metafile } = await build({
    ...nodeBundle,
    // Pulumi's process has already loaded the SDK, and there must be only one copy.
    external: [...nodeBundle.external, "@pulumi/*"],
    absWorkingDir: root,
    // `besideSources` requires all output to be in one directory.
    entryPoints: {
      index: "index.ts",
      "cli-main": "src/cli/main.ts",
      "actions-main": "src/actions/main.ts",
      "provider-main": "src/provider/main.ts",
      ...others,
    },
    outdir,
    outExtension: { ".js": ".mjs" },
    splitting: true,
    plugins: [besideSources(outdir), messagesOnly, providerProtocol],
    metafile: true,
  });
  // One small file, because the state holds a copy for each server.
  const exporter = await build({
    ...nodeBundle,
    absWorkingDir: root,
    entryPoints: ["src/actions/exporter/main.ts"],
    outfile: join(outdir, "exporter.mjs"),
    // The oldest image that stacks have pinned for it.
    target: "node22",
    minify: true,
    metafile: true,
  });
  const page = await build({
    bundle: true,
    minify: true,
    format: "esm",
    metafile: true,
    absWorkingDir: root,
    outdir,
    entryPoints: ["main.tsx", "style.css"].map((file) => ({
      in: `src/cli/dashboard/page/${file}`,
      out: "dashboard",
    })),
  });
  return Object.keys({ ...metafile.inputs, ...exporter.metafile.inputs, ...page.metafile.inputs });
}

/** Builds the checkout's bundle in `.cache/bundle/`, unless it is current. */
export async function ensureProgramsBundle(): Promise<{
  readonly outcome: "present" | "created";
  readonly detail: string;
}> {
  const sources = [
    "components",
    "src",
    "index.ts",
    "dev/scripts/setup/programs-bundle.ts",
    "dev/tools/bundle.ts",
    "package-lock.json",
  ];
  const checksum = await computeChecksum(sources.map((name) => checkoutPath(name)));
  if (existsSync(inputsFile) && (await readCacheKey("bundle")) === checksum) {
    // Record the modification times again, because a git checkout can rewrite files with the same content.
    await recordInputs(inputs.parse(JSON.parse(await readFile(inputsFile, "utf8"))).map(({ path }) => path));
    return { outcome: "present", detail: "" };
  }
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  // Tests on simulated hosts replace entries of the registry, which the component must share.
  const forTests = { "actions-registry": "src/actions/registry.ts", public: "components/public.ts" };
  const own = (await bundlePrograms(folder, forTests)).filter((path) => !path.startsWith("node_modules/"));
  await recordInputs([...own, "package-lock.json"]);
  await writeCacheKey("bundle", checksum);
  return { outcome: "created", detail: "" };
}

/** Records the current size and modification time of the bundle's inputs. */
async function recordInputs(paths: readonly string[]): Promise<void> {
  const observed = await Promise.all(
    paths.map(async (path) => {
      const { size, mtimeMs } = await stat(checkoutPath(path));
      return { path, size, modified: mtimeMs };
    }),
  );
  await writeFile(inputsFile, `${JSON.stringify(observed)}\n`);
}
