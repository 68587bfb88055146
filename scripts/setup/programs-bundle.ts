import { mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { relative } from "node:path";
import { build, type Plugin } from "esbuild";
import { z } from "zod";
import { cached, root, source } from "../../ops/checkout.js";
import { nodeBundle } from "../../tools/bundle.js";
import { checksumOf } from "../../tools/checksum.js";
import { readStamp, writeStamp } from "../../tools/stamp.js";

const folder = cached("bundle");
/** Read by bundle.mjs. */
const inputsFile = cached("bundle", "inputs.json");
const inputs = z.array(z.object({ path: z.string() }));

/** Folders whose sources find files beside them by `import.meta.url`, which in a bundle is the bundle's own. */
const ownSources = /\/(components|ops)\/.*\.ts$/;

/** Lets sources find the files beside them, wherever in the bundle their code lies. */
const besideSources: Plugin = {
  name: "beside sources",
  setup({ onLoad }) {
    onLoad({ filter: ownSources }, async ({ path }) => {
      const text = await readFile(path, "utf8");
      if (path.includes("node_modules") || !text.includes("import.meta.url")) return undefined;
      const url = `new URL(${JSON.stringify(relative(folder, path))}, import.meta.url).href`;
      return { contents: text.replaceAll("import.meta.url", url), loader: "ts" };
    });
  },
};

/** Leaves out the gRPC clients that come with Fabric's messages. We call through hosts/grpc.ts, and they load a whole library. */
const messagesOnly: Plugin = {
  name: "messages only",
  setup({ onLoad }) {
    onLoad({ filter: /\/fabric-protos\/.*_grpc_pb\.js$/ }, () => ({ contents: "" }));
  },
};

/**
 * Bundles the program for Pulumi, the command line and the steps into `.cache/bundle/`, each loading only what it uses, for
 * bundle.mjs.
 */
export async function ensureProgramsBundle(): Promise<{
  readonly outcome: "found" | "made";
  readonly detail: string;
}> {
  const sources = [
    "components",
    "config",
    "hosts",
    "ops",
    "packages",
    "steps",
    "topology",
    "index.ts",
    "scripts/setup/programs-bundle.ts",
    "tools/bundle.ts",
    "package-lock.json",
  ];
  const checksum = await checksumOf(sources.map((name) => source(name)));
  if ((await readStamp("bundle")) === checksum) {
    // The same contents may have been written anew, by a checkout for one.
    await recordInputs(inputs.parse(JSON.parse(await readFile(inputsFile, "utf8"))).map(({ path }) => path));
    return { outcome: "found", detail: "" };
  }
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const { metafile } = await build({
    ...nodeBundle,
    // Pulumi's own process has loaded its SDK already, and there must be one only.
    external: [...nodeBundle.external, "@pulumi/*"],
    absWorkingDir: root,
    // All in one folder: `besideSources` counts on it.
    entryPoints: { index: "index.ts", "ops-main": "ops/main.ts", "steps-main": "steps/main.ts" },
    outdir: folder,
    outExtension: { ".js": ".mjs" },
    splitting: true,
    plugins: [besideSources, messagesOnly],
    metafile: true,
  });
  const own = Object.keys(metafile.inputs).filter((path) => !path.startsWith("node_modules/"));
  await recordInputs([...own, "package-lock.json"]);
  await writeStamp("bundle", checksum);
  return { outcome: "made", detail: "" };
}

/** What the bundle was made of, as it lies there now. */
async function recordInputs(paths: readonly string[]): Promise<void> {
  const seen = await Promise.all(
    paths.map(async (path) => {
      const { size, mtimeMs } = await stat(source(path));
      return { path, size, modified: mtimeMs };
    }),
  );
  await writeFile(inputsFile, `${JSON.stringify(seen)}\n`);
}
