import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { parse, stringify } from "yaml";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { cachePath, checkoutPath, root } from "../../../src/runtime/checkout.js";

/**
 * Creates a directory under `.cache/` for a test stack, so that tests can edit its stack file without changing the
 * committed one. The program and its relative paths resolve to the checkout.
 * @param stackFile `Pulumi.<stack>.yaml` or another file with a stack's configuration
 * @returns the directory, for `pulumi -C`
 */
export async function createWorkspace(stack: string, stackFile: string): Promise<string> {
  const folder = cachePath("stacks", stack);
  await mkdir(folder, { recursive: true });
  const project = parse(await readFile(checkoutPath("Pulumi.yaml"), "utf8")) as Record<string, unknown>;
  const main = relative(folder, join(root, String(project.main)));
  const plugins = { providers: [{ name: "consortium", path: checkoutPath("bin") }] };
  await writeFile(join(folder, "Pulumi.yaml"), stringify({ ...project, main, plugins }));
  const own = join(folder, `Pulumi.${stack}.yaml`);
  const salt = await readSalt(own);
  // A running demo has added its own salt to the example.
  const settings = (await readFile(stackFile, "utf8"))
    .replace(/^encryptionsalt:.*\n/m, "")
    .replaceAll(" ../.cache/", " .cache/")
    .replaceAll(".cache/lab/inventory.yaml", relative(root, inventoryFile));
  await writeFile(own, salt === undefined ? settings : `${salt}\n${settings}`);
  return folder;
}

/** Reads the `encryptionsalt` line from an earlier run. Without it the stack's secrets cannot be decrypted. */
async function readSalt(file: string): Promise<string | undefined> {
  const text = await readFile(file, "utf8").catch(() => "");
  return text.split("\n").find((line) => line.startsWith("encryptionsalt:"));
}
