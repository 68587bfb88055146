import type { BuildOptions } from "esbuild";

/** esbuild options for ES module bundles that run on Node 26. */
export const nodeBundle = {
  bundle: true,
  platform: "node",
  format: "esm",
  target: "node26",
  // Optional native parts of ssh2, which works without them.
  external: ["cpu-features", "*.node"],
  // Its main file is a UMD module, whose imports esbuild cannot follow.
  alias: { "jsonc-parser": "jsonc-parser/lib/esm/main.js" },
  // Bundled CommonJS modules expect these variables.
  banner: {
    js: `import { createRequire as consortiumCreateRequire } from "node:module";
import { fileURLToPath as consortiumFileUrl } from "node:url";
const require = consortiumCreateRequire(import.meta.url);
const __filename = consortiumFileUrl(import.meta.url);
const __dirname = consortiumFileUrl(new URL(".", import.meta.url));`,
  },
  logLevel: "warning",
} as const satisfies BuildOptions;
