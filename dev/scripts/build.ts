/** `npm run build` builds dist/, the code of the installed package. To check types, run `npm run types`. */
import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { checkoutPath, root } from "../../src/cli/checkout.js";
import { bundlePrograms } from "./setup/programs-bundle.js";

const dist = checkoutPath("dist");
rmSync(dist, { recursive: true, force: true });
execFileSync("node", ["node_modules/typescript7/bin/tsc", "-p", "tsconfig.build.json"], {
  cwd: root,
  stdio: "inherit",
});
await bundlePrograms(dist, { public: "components/public.ts" });
// Older states store this path in their command lines.
mkdirSync(checkoutPath("dist/steps"));
writeFileSync(checkoutPath("dist/steps/run.mjs"), 'import "../../src/steps/run.mjs";\n');
