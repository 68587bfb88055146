/** Builds dist/, the package that other programs import: `npm run build`. Only `npm run types` checks types. */
import { execFileSync } from "node:child_process";
import { cpSync, rmSync } from "node:fs";
import { build } from "esbuild";
import { root, source } from "../ops/checkout.js";
import { nodeBundle } from "../tools/bundle.js";

rmSync(source("dist"), { recursive: true, force: true });
execFileSync("npx", ["--no-install", "tsc", "-p", "tsconfig.build.json"], { cwd: root, stdio: "inherit" });
// Scripts that the components or the Docker client run by path.
for (const script of ["dial.sh", "bin/ssh"])
  cpSync(source("components/server", script), source("dist/components/server", script));
await build({
  ...nodeBundle,
  absWorkingDir: root,
  entryPoints: { "steps/run": "steps/packaged.ts" },
  outdir: source("dist"),
  outExtension: { ".js": ".mjs" },
  chunkNames: "steps/[name]-[hash]",
  splitting: true,
});
