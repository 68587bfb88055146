/** Deploys a stack file as it is shipped, apart from what the lab cannot give. */

import { mkdir, writeFile } from "node:fs/promises";
import { dirname, relative } from "node:path";
import { stringify } from "yaml";
import type { PreflightReport } from "../../../src/actions/preflight/report.js";
import { cachePath, root } from "../../../src/runtime/checkout.js";
import { LabStack } from "./stack.js";

/** The `config:` of a stack file. */
export type ShippedSettings = Readonly<Record<string, unknown>>;

/**
 * Creates a stack with the lab's images. If this machine's kernel cannot give a tier's limit of open files, applies the
 * remedy of the preflight.
 * @param images the source of the images, as `consortium:images`
 */
export async function createShipped(
  name: string,
  shipped: ShippedSettings,
  images: object,
): Promise<LabStack> {
  const file = cachePath("stacks", `${name}.yaml`);
  const write = (changes: ShippedSettings) =>
    writeFile(file, stringify({ config: { ...shipped, "consortium:images": images, ...changes } }));
  await mkdir(dirname(file), { recursive: true });
  await write({});
  const stack = await LabStack.create(name, relative(root, file));
  const { stdout, stderr } = await stack.tryConsortium("check");
  if (!stdout.includes('"servers"')) throw new Error(`consortium check:\n${stdout}${stderr}`);
  const { servers }: { servers: PreflightReport[] } = JSON.parse(stdout);
  const lowered = servers
    .flatMap(({ rows }) => rows.filter(({ check, verdict }) => check === "limit" && verdict === "fail"))
    .flatMap(({ remedy }) => {
      const openFiles = Number(/ to (\d+) or less/.exec(remedy)?.[1]);
      return [...remedy.matchAll(/overrides\.(\S+)\.openFiles/g)].map(([, role]) => [role, { openFiles }]);
    });
  if (lowered.length > 0) await write({ "consortium:overrides": Object.fromEntries(lowered) });
  await stack.configure();
  return stack;
}
