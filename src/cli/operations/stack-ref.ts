import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parse } from "yaml";
import { checkWithPackages } from "../../artifacts/check.js";
import { readImageIds } from "../../artifacts/images/ids.js";
import { type LoadedStack, loadStack, readStackFile, throwOnErrors } from "../../config/load.js";
import { stackOfFile } from "../../config/stack-name.js";
import { lastLines } from "../../runtime/process.js";
import { servingBuilds } from "../../topology/deployed.js";
import type { Plan } from "../../topology/model/plan.js";
import { root } from "../checkout.js";
import { UsageError } from "../cli-command.js";
import { attemptPulumi, callBackend, runPulumi } from "./pulumi.js";
import type { StateExport } from "./state.js";

/** A stack, its stack file and the project directory in which Pulumi runs. */
export interface StackRef {
  /** Name for the Pulumi CLI; may include organisation and project. */
  readonly stack: string;
  /** The unqualified stack name, used as a label on containers and volumes. */
  readonly label: string;
  readonly file: string;
  readonly folder: string;
}

/**
 * Resolves the stack and its file. The file defaults to `Pulumi.<stack>.yaml` in this checkout. The name defaults to
 * the one in the file name, then to the selected stack, which requires Pulumi.
 * @throws UsageError when the stack or its file is not found.
 */
export async function resolveStack(options: {
  readonly stack?: string;
  readonly file?: string;
}): Promise<StackRef> {
  const full =
    options.stack ??
    (options.file === undefined ? undefined : stackOfFile(options.file)) ??
    (await selectedStack());
  const label = full.split("/").at(-1) ?? full;
  const file = options.file === undefined ? join(root, `Pulumi.${label}.yaml`) : resolve(options.file);
  if (!existsSync(file)) throw new UsageError(`${file} does not exist; specify the stack file with --file`);
  const folder = existsSync(join(dirname(file), "Pulumi.yaml")) ? dirname(file) : root;
  return { stack: full, label, file, folder };
}

/** @throws UsageError when no stack is selected or Pulumi fails */
async function selectedStack(): Promise<string> {
  const requested = ["stack", "--show-name"];
  const { code, stdout, stderr } = await attemptPulumi(requested, {});
  if (code === 0) return stdout.trim();
  if (/no stack selected/.test(stderr))
    throw new UsageError(
      "no stack is selected. Pass --stack or run: pulumi stack select NAME. To create the demo stack, run: npm run demo",
    );
  throw new UsageError(`pulumi ${requested.join(" ")} failed (exit status ${code})\n${lastLines(stderr, 8)}`);
}

/** The raw `consortium:` values of a stack file. */
export type RawStackConfig = Readonly<Record<string, unknown>>;

/** Loads and plans a stack file. @throws ConfigurationError with all its errors */
export async function loadPlan(place: StackRef): Promise<Plan> {
  return (await loadPlanAndSettings(place)).plan;
}

/** Rejects a stack that runs on a cluster. @param instead the alternative to suggest @throws UsageError */
export function requireServerTarget(plan: Plan, instead: string): Plan {
  if (plan.cluster)
    throw new UsageError(
      `stack ${plan.stack} runs on a cluster, but this command supports only servers. ${instead}`,
    );
  return plan;
}

/**
 * Loads the settings and the plan of a stack file.
 * @param edit an in-memory edit that is applied first
 * @throws ConfigurationError with all errors
 */
export async function loadPlanAndSettings(place: StackRef, edit = (written: RawStackConfig) => written) {
  const { label, file, folder } = place;
  const { raw, findings } = readStackFile(file);
  if (Object.keys(raw).length === 0) throwOnErrors(label, findings);
  const directory = programFolder(folder);
  const loaded = loadStack(edit(raw), { stack: label, directory });
  const { good, findings: all } = await checkWithPackages(
    { ...loaded, findings: [...findings, ...loaded.findings] },
    directory,
    "package",
    await servingImageIds(place, loaded, directory),
  );
  throwOnErrors(label, all);
  if (!good) throw new UsageError(`${file}: cannot be planned; run ./consortium validate ${file}`);
  return good;
}

/** Reads the deployed image IDs from the state. Falls back to the archives' IDs if the backend is unavailable. */
async function servingImageIds(place: StackRef, loaded: LoadedStack, directory: string) {
  const { ids, unreadable } = await readImageIds(loaded, directory);
  if (Object.keys(ids).length + unreadable.length === 0) return {};
  const state = await exportState(place, 20).catch(() => undefined);
  return servingBuilds(ids, state?.deployment?.resources ?? []);
}

/** Exports the stack's state with its secrets encrypted. @throws UsageError when it cannot be read */
export async function exportState(place: StackRef, timeoutSeconds = 120): Promise<StateExport> {
  const text = await runPulumi(["stack", "export", "--non-interactive"], { ...place, timeoutSeconds });
  return JSON.parse(text) as StateExport;
}

/** Reads a stack output with its secrets decrypted. @throws UsageError when the stack or the output cannot be read */
export async function readOutput<Output>(
  place: StackRef,
  name: string,
  timeoutSeconds = 120,
): Promise<Output> {
  const args = ["stack", "output", name, "--json", "--show-secrets"];
  const done = await callBackend(args, { ...place, timeoutSeconds });
  if (done.code !== 0)
    throw new UsageError(
      `cannot read the output "${name}" of stack ${place.stack}; run pulumi up first\n${lastLines(done.stderr, 5)}`,
    );
  return JSON.parse(done.stdout) as Output;
}

/** Replaces the stack's state. @throws UsageError when it cannot be written */
export async function importState(place: StackRef, state: StateExport): Promise<void> {
  const stdin = JSON.stringify(state);
  const { code, stdout, stderr } = await callBackend(["stack", "import"], { ...place, stdin });
  if (code !== 0) throw new UsageError(`the state could not be written and is unchanged\n${stdout}${stderr}`);
}

/** Returns the working directory of the Pulumi program. Paths in the settings are relative to it. */
function programFolder(folder: string): string {
  const { main } = parse(readFileSync(join(folder, "Pulumi.yaml"), "utf8")) as { readonly main?: string };
  return main === undefined ? folder : dirname(join(folder, main));
}
