import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parse } from "yaml";
import { type LoadedStack, loadStack, readStackFile, throwOnErrors } from "../config/load.js";
import { stackOfFile } from "../config/stack-name.js";
import type { FleetServer } from "../hosts/fleet.js";
import { lastLines } from "../hosts/process.js";
import { checkWithPackages } from "../packages/check.js";
import { readImageIds } from "../packages/images/ids.js";
import { servingBuilds } from "../topology/deployed.js";
import type { Plan } from "../topology/model/plan.js";
import { sshTarget } from "../topology/plan.js";
import { root } from "./checkout.js";
import { attemptPulumi, runPulumi } from "./pulumi.js";
import type { StateExport } from "./state.js";
import { UsageError } from "./verb.js";

/** A stack, its file, and the project's folder in which the CLI runs. */
export interface StackPlace {
  /** Name for the CLI; it may include organisation and project. */
  readonly stack: string;
  /** The stack's own name, which containers and volumes carry as a label. */
  readonly label: string;
  readonly file: string;
  readonly folder: string;
}

/**
 * Finds a stack's file: the given one, else `Pulumi.<stack>.yaml` of this checkout, which `pulumi` reads here too.
 * Without a stack's name, the name comes from the file name; without both, the selected stack is used, which needs
 * Pulumi.
 * @throws UsageError when there is none.
 */
export async function placeOf(options: {
  readonly stack?: string;
  readonly file?: string;
}): Promise<StackPlace> {
  const full =
    options.stack ??
    (options.file === undefined ? undefined : stackOfFile(options.file)) ??
    (await selectedStack());
  const label = full.split("/").at(-1) ?? full;
  const file = options.file === undefined ? join(root, `Pulumi.${label}.yaml`) : resolve(options.file);
  if (!existsSync(file)) throw new UsageError(`there is no ${file}; name the stack's file with --file`);
  const folder = existsSync(join(dirname(file), "Pulumi.yaml")) ? dirname(file) : root;
  return { stack: full, label, file, folder };
}

/** @throws UsageError when no stack is selected, or Pulumi cannot tell */
async function selectedStack(): Promise<string> {
  const asked = ["stack", "--show-name"];
  const { code, stdout, stderr } = await attemptPulumi(asked, {});
  if (code === 0) return stdout.trim();
  if (/no stack selected/.test(stderr))
    throw new UsageError(
      "no stack is selected. Name one with --stack, or select it: pulumi stack select NAME. The demo's is there while it is up: npm run demo",
    );
  throw new UsageError(`pulumi ${asked.join(" ")} failed (exit status ${code})\n${lastLines(stderr, 8)}`);
}

/** The values of a stack's file under `consortium:`, as they are written. */
export type WrittenStack = Readonly<Record<string, unknown>>;

/** The plan of a stack's file. @throws ConfigurationError with every mistake of the file */
export function planOf(place: StackPlace): Promise<Plan> {
  return planAfter((written) => written, place);
}

/** The plan that a stack's file would give after an edit. @throws ConfigurationError with every mistake of it */
export async function planAfter(
  edit: (written: WrittenStack) => WrittenStack,
  place: StackPlace,
): Promise<Plan> {
  return (await checkedAfter(edit, place)).plan;
}

/** The servers of a stack's file: those that run something, and the others. @throws as {@link planOf} */
export async function serversOf(
  place: StackPlace,
): Promise<Record<"used" | "spare", readonly FleetServer[]>> {
  const { plan, settings } = await stackOf(place);
  const spare = Object.keys(settings.servers ?? {}).filter(
    (name) => !plan.servers.some((one) => one.name === name),
  );
  return { used: plan.servers, spare: spare.map((name) => ({ name, ssh: sshTarget(settings, name) })) };
}

/** The settings of a stack's file, and their plan. @throws as {@link planOf} */
export function stackOf(place: StackPlace): ReturnType<typeof checkedAfter> {
  return checkedAfter((written) => written, place);
}

/** For verbs that mean nothing on a cluster. @throws UsageError there, with what takes the verb's place */
export function needingServers(plan: Plan, instead: string): Plan {
  if (plan.cluster)
    throw new UsageError(`stack ${plan.stack} runs on a cluster, and this verb is for servers. ${instead}`);
  return plan;
}

async function checkedAfter(edit: (written: WrittenStack) => WrittenStack, place: StackPlace) {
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
  if (!good) throw new UsageError(`${file}: no plan can be made of it; see ./consortium validate ${file}`);
  return good;
}

/** The IDs of the deployed builds. Falls back to the archives, so that commands also work without the backend. */
async function servingImageIds(place: StackPlace, loaded: LoadedStack, directory: string) {
  const { ids, unreadable } = await readImageIds(loaded, directory);
  if (Object.keys(ids).length + unreadable.length === 0) return {};
  const state = await exportState(place, 20).catch(() => undefined);
  return servingBuilds(ids, state?.deployment?.resources ?? []);
}

/** The stack's state, with its secrets encrypted. @throws UsageError when it cannot be read */
export async function exportState({ stack, folder }: StackPlace, timeoutSeconds = 120): Promise<StateExport> {
  const text = await runPulumi(["stack", "export", "--non-interactive"], {
    stack,
    folder,
    timeoutSeconds,
  });
  return JSON.parse(text) as StateExport;
}

/** Puts a changed state in the place of the stack's own. @throws UsageError when it could not be written */
export async function importState({ stack, folder }: StackPlace, state: StateExport): Promise<void> {
  const { code, stdout, stderr } = await attemptPulumi(["stack", "import", "--non-interactive"], {
    stack,
    folder,
    timeoutSeconds: 120,
    stdin: JSON.stringify(state),
  });
  if (code !== 0) throw new UsageError(`the state could not be written; it is as it was\n${stdout}${stderr}`);
}

/** The folder in which the engine runs a project's program. Paths in the settings are relative to it. */
function programFolder(folder: string): string {
  const { main } = parse(readFileSync(join(folder, "Pulumi.yaml"), "utf8")) as { readonly main?: string };
  return main === undefined ? folder : dirname(join(folder, main));
}
