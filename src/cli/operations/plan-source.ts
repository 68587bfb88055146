import { existsSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { checkWithPackages } from "../../artifacts/check.js";
import { readers } from "../../artifacts/networks.js";
import { loadStack, readStackFile, throwOnErrors } from "../../config/load.js";
import type { PlanSource } from "../../topology/plan-text/plan-text.js";
import { UsageError } from "../cli-command.js";

/** The inputs for rendering a stack's plan. */
export interface ReviewedStack extends PlanSource {
  readonly stack: string;
  /** The project directory. */
  readonly directory: string;
}

/**
 * Reads and plans a stack file, offline. A stack with `consortium:inventory` takes its servers from the first of these:
 * the file given here; `plans/<stack>.inventory.yaml`, if it is committed; the stack's own inventory. (A lab's own
 * inventory exists only on one machine and reflects that machine's size.)
 * @throws ConfigurationError with all errors; UsageError when a file cannot be read
 */
export async function loadPlanSource(file: string, inventory?: string): Promise<ReviewedStack> {
  const { stack, directory, raw, findings } = readStackFile(file);
  if (Object.keys(raw).length === 0 && !findings.some(({ rule }) => rule === "file"))
    throwOnErrors(stack, findings);
  const chosen = inventoryOf(raw, { stack, directory, file }, inventory);
  const loaded = loadStack({ ...raw, ...chosen }, { stack, directory });
  const checked = await checkWithPackages(
    { ...loaded, findings: [...findings, ...loaded.findings] },
    directory,
    "package",
  );
  const unreadable = checked.findings.find(({ rule }) => rule === "file");
  if (unreadable)
    throw new UsageError(
      `${unreadable.path}: ${unreadable.message}${unreadable.path === file ? "" : `; commit an inventory as ${join("plans", committedName(stack))}, or pass --inventory`}`,
    );
  throwOnErrors(stack, checked.findings);
  if (!checked.good) throw new UsageError(`${file}: cannot be planned`);
  const { plan, settings } = checked.good;
  return {
    stack,
    directory,
    plan,
    images: settings.images,
    files: [
      relative(directory, resolve(file)),
      ...(settings.inventory === undefined ? [] : [settings.inventory]),
    ],
  };
}

/**
 * Returns the path of a vendor's package that the stack file references and that is missing on this machine. Packages
 * are large and proprietary, so they are not in the repository, and the stack cannot be planned without them.
 */
export function missingPackage(file: string): string | undefined {
  const { stack, directory, raw } = readStackFile(file);
  const { settings } = loadStack(
    { ...raw, ...inventoryOf(raw, { stack, directory, file }, undefined) },
    { stack, directory },
  );
  if (settings === undefined) return undefined;
  const paths = readers.flatMap((reader) => reader.path(settings) ?? []);
  return paths.find((path) => !existsSync(join(directory, path)));
}

/** Returns the file name of the substitute inventory for a stack whose own inventory is not committed. */
function committedName(stack: string): string {
  return `${stack}.inventory.yaml`;
}

function inventoryOf(
  raw: Readonly<Record<string, unknown>>,
  { stack, directory, file }: { readonly stack: string; readonly directory: string; readonly file: string },
  given: string | undefined,
): { readonly inventory?: string } {
  if (given !== undefined) {
    if (raw.servers !== undefined)
      throw new UsageError(
        `${file} defines its servers inline; --inventory requires a stack with consortium:inventory`,
      );
    return { inventory: relative(directory, resolve(given)) };
  }
  const committed = join("plans", committedName(stack));
  return raw.inventory !== undefined && existsSync(join(directory, committed))
    ? { inventory: committed }
    : {};
}
