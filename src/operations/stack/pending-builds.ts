import { isDeepStrictEqual } from "node:util";
import { readImageIds } from "../../artifacts/images/ids.js";
import { assumedIds } from "../../artifacts/plan-update.js";
import { valueAt } from "../../config/errors/issues.js";
import { loadStack } from "../../config/load.js";
import type { StateExport } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { servingBuilds } from "../../topology/changes/deployed.js";
import { comparableSettings } from "../../topology/changes/summary/settings.js";
import { requiredImages } from "../../topology/plan/images/sources.js";
import { programFolderOf, readSettings } from "./project.js";
import type { StackRef } from "./stack-ref.js";

/** Returns the source directories and files that are missing or invalid, or that differ from those of the builds that serve in this state. */
export async function undeployedSources(stackRef: StackRef, state: StateExport): Promise<string[]> {
  const directory = programFolderOf(stackRef.folder);
  const { raw } = readSettings(stackRef);
  const { settings, files: all = [] } = loadStack(raw, { stack: stackRef.label, directory });
  const status = statusIn(state);
  const current = settings && comparableSettings(settings, raw);
  const applied = status.settings?.settings;
  const changed = all.filter(({ setting, findings }) => {
    const deployed = valueAt(applied, setting);
    return (
      findings.length > 0 ||
      (deployed !== undefined && !isDeepStrictEqual(deployed, valueAt(current, setting)))
    );
  });
  const files = [...new Set(changed.map(({ file }) => file))];
  const built = settings ? requiredImages(settings).filter(({ build }) => build && !build.releases) : [];
  if (!settings || built.length === 0) return files;
  const read = await readImageIds({ settings }, directory);
  const local = { ...assumedIds(read, status), ...read.ids };
  // After a failed upgrade, this is not the build of the last update.
  const serving = servingBuilds(local, status);
  return built
    .filter(({ name }) => local[name] !== serving[name])
    .flatMap(({ build }) => build?.context.directory ?? [])
    .concat(files);
}
