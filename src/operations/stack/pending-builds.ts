import { readBuilds } from "../../artifacts/images/builds.js";
import { loadStack } from "../../config/load.js";
import { appliedResources } from "../../state/applied.js";
import type { DeploymentRecord } from "../../topology/deployed.js";
import { requiredImages } from "../../topology/images/sources.js";
import { UsageError } from "../errors.js";
import { findProject, readSettings } from "./project.js";
import { exportState, type StackRef } from "./stack-ref.js";

/**
 * Checks that `pulumi up` would build nothing. A recovery runs it without a preview and after its destructive step, so
 * it would deploy an unreviewed edit, or be stopped halfway by a compile error.
 * @throws UsageError if a source differs from that of the last update
 */
export async function requireDeployedSources(stackRef: StackRef): Promise<void> {
  const directory = findProject(stackRef.folder)?.programFolder ?? stackRef.folder;
  const { settings } = loadStack(readSettings(stackRef.file).raw, { stack: stackRef.label, directory });
  const built = settings ? requiredImages(settings).filter(({ build }) => build && !build.releases) : [];
  if (!settings || built.length === 0) return;
  const [{ builds }, state] = await Promise.all([readBuilds(settings, directory), exportState(stackRef)]);
  const [last] = appliedResources<DeploymentRecord>(state.deployment?.resources ?? [], "index:Revision");
  const changed = built.filter(
    ({ name }) => builds[name] === undefined || builds[name].id !== last?.spec.imageIds[name],
  );
  if (changed.length > 0)
    throw new UsageError(
      `this command runs pulumi up, but the source in ${changed.map(({ build }) => build?.context.directory).join(", ")} is missing or not the deployed one; nothing was changed.\n` +
        "Check out the deployed source, or run pulumi up first. That update may fail after the build",
    );
}
