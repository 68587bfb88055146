/**
 * Rules that block only `validate` and updates. A running network that violates one can still be inspected, backed up
 * and recovered, and its revocations are published. Its planner must therefore keep what is deployed.
 */

import type { Finding } from "../../config/findings.js";
import { withoutSecrets } from "../../config/secrets.js";
import { locate } from "../../config/servers.js";
import { changedSettings, comparableSettings } from "../changes/summary/settings.js";
import { networkTypes } from "../networks.js";
import { backupMissing } from "./backup.js";
import { balancerRanges } from "./cluster.js";
import { settingIgnored } from "./ignored.js";
import { referenceUnknown } from "./images.js";
import { type ProposedUpdate, runRules, type UpdateRule } from "./rule.js";
import { plainSecret } from "./secrets.js";

const stackRules: readonly UpdateRule[] = [
  plainSecret,
  settingIgnored,
  balancerRanges,
  referenceUnknown,
  backupMissing,
];

/** The update rules of the stack and of all network types. */
export const updateRules: readonly UpdateRule[] = [
  ...stackRules,
  ...networkTypes.flatMap(({ rules }) => rules.updates ?? []),
];

/**
 * Returns the errors that refuse an update. The update that completes `recover server` is part of a recovery, so it is
 * refused only for settings that it changes.
 * @throws StatusError
 */
export function updateRefusals(update: ProposedUpdate): Finding[] {
  const { settings, written, status, origin } = update;
  const findings = runRules(updateRules, update).map((finding) => ({
    ...finding,
    path: locate(finding.path, settings.inventory),
  }));
  if (status.forgottenServers.length === 0) return [...(origin?.refusals ?? []), ...findings];
  const changed = changedSettings(
    status.settings?.settings,
    withoutSecrets(comparableSettings(settings, written)),
  ).map(({ name }) => name);
  return findings.filter(({ path }) =>
    changed.some(
      (setting) => path === setting || path.startsWith(`${setting}.`) || path.startsWith(`${setting}[`),
    ),
  );
}

/** Turns a refusal into a warning if it may not apply, because the state cannot be read. */
export function withUnknownState(finding: Finding): Finding {
  if (!updateRules.some(({ id, sparesDeployed }) => id === finding.rule && sparesDeployed)) return finding;
  return {
    ...finding,
    severity: "warning",
    message: `${finding.message}. The state cannot be read; pulumi up refuses this unless it is deployed already`,
  };
}
