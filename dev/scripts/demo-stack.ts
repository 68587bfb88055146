import { readFile, writeFile } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import { parse } from "yaml";
import { run } from "../../src/runtime/process.js";

/** The context for running `pulumi` in a demo: the checkout with the stack files, and environment overrides. */
export interface DemoContext {
  readonly checkout: string;
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Checks whether the demo's Pulumi state has a stack. If not, removes the encryption salt from the stack file. Such a
 * salt belongs to a passphrase that was deleted with the cache, so Pulumi would refuse to create a new stack with it.
 */
export async function findStack(stack: string, context: DemoContext): Promise<boolean> {
  const stdout = await run(["pulumi", "stack", "ls", "--json"], { cwd: context.checkout, env: context.env });
  const found = (JSON.parse(stdout) as { name: string }[]).some(({ name }) => name === stack);
  if (!found) await removeSalt(stack, context);
  return found;
}

/** Removes the encryption salt of a deleted stack from its stack file. */
export async function removeSalt(stack: string, { checkout }: DemoContext): Promise<void> {
  const file = join(checkout, `Pulumi.${stack}.yaml`);
  const text = await readFile(file, "utf8");
  await writeFile(file, text.replace(/^encryptionsalt:.*\n?/m, ""));
}

/** @throws if a stack file names another inventory than the selected lab's, because the demo would deploy to other hosts */
export async function requireInventory(stack: string, checkout: string, inventory: string): Promise<void> {
  const file = join(checkout, `Pulumi.${stack}.yaml`);
  const named = parse(await readFile(file, "utf8")).config["consortium:inventory"];
  if (named !== undefined && resolve(checkout, named) !== inventory)
    throw new Error(
      `${file} has consortium:inventory ${named}, which is not the selected lab's. Set it to ${relative(checkout, inventory)}, or select the other lab with CONSORTIUM_LAB`,
    );
}
