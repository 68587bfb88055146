import { readImageIds } from "../../artifacts/images/ids.js";
import { assumedIds } from "../../artifacts/plan-update.js";
import { loadStack } from "../../config/load.js";
import { type StateExport, storedResources } from "../../state/export.js";
import { servingBuilds } from "../../topology/deployed.js";
import { requiredImages } from "../../topology/images/sources.js";
import { findProject, readSettings } from "./project.js";
import type { StackRef } from "./stack-ref.js";

/** Returns the source directories and files that are missing or invalid, or that differ from those of the builds that serve in this state. */
export async function undeployedSources(stackRef: StackRef, state: StateExport): Promise<string[]> {
  const directory = findProject(stackRef.folder)?.programFolder ?? stackRef.folder;
  const { settings, unread = [] } = loadStack(readSettings(stackRef.file).raw, {
    stack: stackRef.label,
    directory,
  });
  const files = [...new Set(unread.map(({ file }) => file))];
  const built = settings ? requiredImages(settings).filter(({ build }) => build && !build.releases) : [];
  if (!settings || built.length === 0) return files;
  const [read, resources] = [await readImageIds({ settings }, directory), storedResources(state)];
  const local = { ...assumedIds(read, resources), ...read.ids };
  // After a failed upgrade, this is not the build of the last update.
  const serving = servingBuilds(local, resources);
  return built
    .filter(({ name }) => local[name] !== serving[name])
    .flatMap(({ build }) => build?.context.directory ?? [])
    .concat(files);
}
