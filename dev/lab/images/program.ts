import { build } from "esbuild";
import { root } from "../../../src/runtime/checkout.js";
import { nodeBundle } from "../../tools/bundle.js";
import type { Entry } from "./layer.js";

/**
 * Bundles a program into a single Node script at `path`.
 * @param main the entry point, relative to the checkout
 */
export async function programEntry(path: string, main: string): Promise<Entry> {
  const { outputFiles } = await build({
    ...nodeBundle,
    absWorkingDir: root,
    entryPoints: [main],
    target: "node22",
    write: false,
  });
  const [output] = outputFiles;
  if (!output) throw new Error(`${main}: esbuild wrote nothing`);
  return { kind: "file", path, mode: 0o755, content: output.text };
}
