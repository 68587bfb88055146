/** `npm run build` builds dist/, the code of the installed package. To check types, run `npm run types`. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { checkoutPath, root } from "../../src/cli/checkout.js";
import { bundlePrograms } from "./setup/programs-bundle.js";

const dist = checkoutPath("dist");
rmSync(dist, { recursive: true, force: true });
execFileSync("node", ["node_modules/typescript7/bin/tsc", "-p", "dev/tsconfig.build.json"], {
  cwd: root,
  stdio: "inherit",
});
const inputs = await bundlePrograms(dist, { public: "components/public.ts" });
const bundled = new Set(inputs.flatMap((path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
writeFileSync(checkoutPath("dist/THIRD-PARTY-NOTICES"), [...bundled].sort().map(noticeOf).join("\n"));

/** Returns a bundled package's version and licence files. The licences require that they accompany the code. */
function noticeOf(folder: string): string {
  const read = (file: string) => readFileSync(checkoutPath(folder, file), "utf8");
  const { name, version, license = "see below" } = JSON.parse(read("package.json"));
  const texts = readdirSync(checkoutPath(folder)).filter((file) =>
    /^(licen[cs]e|notice|copying)/i.test(file),
  );
  return [`===== ${name} ${version} (${license})`, ...texts.map(read)].join("\n\n");
}
