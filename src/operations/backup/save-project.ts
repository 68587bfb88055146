/** Saves the project with the deployed settings, because a restore must not apply an edit that nobody has deployed. */

import { mkdtempDisposable, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { parseDocument } from "yaml";
import { secretPlaceholder } from "../../config/errors/redact.js";
import { ConfigurationError, readStackFile } from "../../config/load.js";
import { namespace } from "../../config/pulumi/keys.js";
import type { StateExport } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { withoutIgnoredChanges } from "../../topology/changes/summary/settings.js";
import { undeployedSettings } from "../recovery/update.js";
import { loadWithLogins } from "../stack/local-settings.js";
import { openStack } from "../stack/open.js";
import { undeployedSources } from "../stack/pending-builds.js";
import { readSettings } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import { copyProjectFiles } from "./project-files.js";

/** Copies the project, and lists what a restore would refuse about it. No fault of the project prevents the backup. */
export async function saveProject(given: StackRef, state: StateExport, target: string) {
  const { applied, ...withFile } = given;
  const stackRef = applied?.origin === "last update" ? withFile : given;
  await using temporary = await mkdtempDisposable(join(tmpdir(), "consortium-project-"));
  let saved = await compare(stackRef, state);
  const reverted = saved.differences.length > 0 && (await withDeployedSettings(stackRef, state));
  if (reverted) {
    const file = join(temporary.path, basename(stackRef.file));
    await writeFile(file, reverted);
    const candidate = await compare({ ...stackRef, file }, state);
    if (candidate.differences.length === 0) saved = candidate;
  }
  const { source, settings, differences } = saved;
  if (!settings) throw new Error(`${stackRef.file} is invalid (${differences.join("; ")})`);
  const { project, missingFiles } = await copyProjectFiles(stackRef, settings, {
    target,
    stackFile: source.file,
  });
  const checkOut = "Check out the deployed version, or deploy a valid one with pulumi up";
  if (differences.length > 0)
    missingFiles.push({
      name: `the deployed ${basename(stackRef.file)}`,
      reason: `this checkout differs (${differences.join("; ")}). ${checkOut}`,
    });
  for (const name of await undeployedSources(source, state))
    if (missingFiles.every((one) => one.name !== name))
      missingFiles.push({ name, reason: `it is not the deployed version. ${checkOut}` });
  return { project, missingFiles };
}

/** Returns a stack file's settings, and a line for each error and each undeployed edit. */
async function compare(source: StackRef, state: StateExport) {
  try {
    const { settings, plan } = await openStack(source).desired();
    return { source, settings, differences: undeployedSettings(source, plan, state) };
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    const errors = error.findings.filter(({ severity }) => severity === "error");
    const { settings } = loadWithLogins(source, readSettings(source).raw).loaded;
    return { source, settings, differences: errors.map(({ path, message }) => `${path}: ${message}`) };
  }
}

/** These take effect without an update: the repository's access, and revocations that may be published. */
const keptFromFile = /^(backup|\w+\.(revoked|unrevoked|rotatedKeys))$/;

/** Returns the stack file with the settings of the last update. Undefined if it lacks their secrets. */
async function withDeployedSettings(stackRef: StackRef, state: StateExport): Promise<string | undefined> {
  const written = statusIn(state).settings?.written;
  if (!written || stackRef.applied) return undefined;
  const { own, raw } = readStackFile(stackRef.file, stackRef.folder);
  const document = parseDocument(await readFile(stackRef.file, "utf8").catch(() => ""));
  if (document.errors.length > 0 || Object.keys(own).length === 0) return undefined;
  for (const key of Object.keys({ ...written, ...own })) {
    if (isDeepStrictEqual(written[key], raw[key])) continue;
    const value = withoutIgnoredChanges(own[key], written[key], keptFromFile, [key]);
    if (JSON.stringify([value]).includes(secretPlaceholder)) return undefined;
    const path = ["config", `${namespace}:${key}`];
    if (value === undefined) document.deleteIn(path);
    else document.setIn(path, document.createNode(value));
  }
  return String(document);
}
