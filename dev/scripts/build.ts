/** Builds dist/, the package that other programs import: `npm run build`. Only `npm run types` checks types. */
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
// Scripts that the components or the Docker client run by path.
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
