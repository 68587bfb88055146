/** `npm run build` builds dist/, the package that other programs import. To check types, run `npm run types`. */
import { execFileSync } from "node:child_process";
import { cpSync, rmSync } from "node:fs";
import { build } from "esbuild";
import { checkoutPath, root } from "../../src/cli/checkout.js";
import { nodeBundle } from "../tools/bundle.js";

rmSync(checkoutPath("dist"), { recursive: true, force: true });
execFileSync("node", ["node_modules/typescript7/bin/tsc", "-p", "tsconfig.build.json"], {
  cwd: root,
  stdio: "inherit",
});
// Copy the shell scripts that the components and the Docker client run.
for (const script of ["dial.sh", "bin/ssh"])
  cpSync(checkoutPath("components/server", script), checkoutPath("dist/components/server", script));
await build({
  ...nodeBundle,
  absWorkingDir: root,
  entryPoints: { "steps/run": "src/steps/packaged.ts" },
  outdir: checkoutPath("dist"),
  outExtension: { ".js": ".mjs" },
  chunkNames: "steps/[name]-[hash]",
  splitting: true,
});
