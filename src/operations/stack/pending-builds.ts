import { readBuilds } from "../../artifacts/images/builds.js";
import { loadStack } from "../../config/load.js";
import { appliedResources } from "../../state/applied.js";
import { resourcesOf, type StateExport } from "../../state/export.js";
import type { DeploymentRecord } from "../../topology/deployed.js";
import { requiredImages } from "../../topology/images/sources.js";
import { findProject, readSettings } from "./project.js";
import type { StackRef } from "./stack-ref.js";

/** Returns the source directories that are missing, or that an update of this state would build. */
export async function undeployedSources(stackRef: StackRef, state: StateExport): Promise<string[]> {
  const directory = findProject(stackRef.folder)?.programFolder ?? stackRef.folder;
  const { settings } = loadStack(readSettings(stackRef.file).raw, { stack: stackRef.label, directory });
  const built = settings ? requiredImages(settings).filter(({ build }) => build && !build.releases) : [];
  if (!settings || built.length === 0) return [];
  const { builds } = await readBuilds(settings, directory);
  const [last] = appliedResources<DeploymentRecord>(resourcesOf(state), "index:Revision");
  return built
    .filter(({ name }) => builds[name] === undefined || builds[name].id !== last?.spec.imageIds[name])
    .flatMap(({ build }) => build?.context.directory ?? []);
}
