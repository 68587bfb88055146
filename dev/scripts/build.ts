/** `npm run build` builds dist/, the code of the installed package. To check types, run `npm run types`. */

import { execFileSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { checkoutPath, root } from "../../src/runtime/checkout.js";
import { bundlePrograms } from "./setup/programs-bundle.js";
import { bundledPackages, noticeOf, sbomOf } from "./third-party.js";

const dist = checkoutPath("dist");
rmSync(dist, { recursive: true, force: true });
execFileSync("node", ["node_modules/typescript7/bin/tsc", "-p", "dev/tsconfig.build.json"], {
  cwd: root,
  stdio: "inherit",
});
const inputs = await bundlePrograms(dist, { public: "components/public.ts" });
const bundled = bundledPackages(root, inputs);
writeFileSync(checkoutPath("dist/THIRD-PARTY-NOTICES"), bundled.map(noticeOf).join("\n"));
writeFileSync(checkoutPath("dist/sbom.cdx.json"), `${JSON.stringify(sbomOf(root, bundled), undefined, 2)}\n`);
