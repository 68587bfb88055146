/** The settings on the operator's machine, and how they differ from the deployed ones. */

import { hasErrors } from "../../config/findings.js";
import { findingsExceptUnread, loadStack, withDeployedFiles } from "../../config/load.js";
import { resolveSshPathsFrom, useLocalLogins } from "../../runtime/ssh/local.js";
import type { Status } from "../../state/status.js";
import {
  changedSettingLines,
  comparableSettings,
  withoutIgnoredChanges,
} from "../../topology/changes/summary/settings.js";
import { sshTarget } from "../../topology/plan/plan.js";
import { programFolderOf, readSettings } from "./project.js";
import type { StackRef } from "./stack-ref.js";

/** The raw `consortium:` values of a stack file. */
export type RawStackConfig = Readonly<Record<string, unknown>>;

/** Loads the settings, and makes all connections use their SSH logins. */
export function loadWithLogins({ label, folder }: StackRef, raw: RawStackConfig) {
  const directory = programFolderOf(folder);
  const loaded = loadStack(raw, { stack: label, directory });
  const { settings } = loaded;
  resolveSshPathsFrom(directory);
  useLocalLogins(
    settings && !hasErrors(findingsExceptUnread(loaded))
      ? Object.keys(settings.servers).map((name) => sshTarget(settings, name))
      : [],
  );
  return { loaded, directory };
}

/**
 * Returns a line for each setting of the stack file that differs from that of a state's last update. Omits secrets.
 * @param ignored matches the paths of further settings to omit
 */
export function pendingSettings(stackRef: StackRef, status: Status, ignored?: RegExp): string[] {
  return settingsDifferentFrom(status.settings?.settings, stackRef, ignored);
}

/** Like {@link pendingSettings}, for any stored settings. */
export function settingsDifferentFrom(applied: unknown, stackRef: StackRef, ignored?: RegExp): string[] {
  const { raw } = readSettings(stackRef);
  const { settings } = withDeployedFiles(loadWithLogins(stackRef, raw).loaded, applied);
  if (!applied || !settings) return [];
  const local = JSON.parse(JSON.stringify(comparableSettings(settings, raw)));
  return changedSettingLines(applied, withoutIgnoredChanges(applied, local, ignored));
}
