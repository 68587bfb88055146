/** Collects what an update changes, and logs one summary when the engine has processed all resources. */

import * as pulumi from "@pulumi/pulumi";
import { sanitizeLines } from "../src/runtime/sanitize.js";
import { hasOwnParent } from "../src/state/component.js";
import { appliedSettings, settingsOutput, settingsType } from "../src/state/settings.js";
import type { StoredResource } from "../src/state/stored-resource.js";
import type { Plan } from "../src/topology/model/plan.js";
import { changedSettingLines } from "../src/topology/summary/settings.js";
import { type Changes, summaryText } from "../src/topology/summary/text.js";
import { currentMode } from "./journal.js";

/** The changes of this run. One record is enough, because a program deploys only one consortium. */
export const changes = {
  created: new Set<string>(),
  restarted: new Map<string, readonly string[]>(),
  removed: [] as Changes["removed"][number][],
  ledger: new Map<string, readonly string[]>(),
  signers: new Set<string>(),
};

/** Adds the changes that transactions make to a subject such as `channel mychannel`, and the identities that sign them. */
export function reportTransactions(
  subject: string,
  lines: readonly string[],
  signers: readonly string[],
): void {
  if (lines.length === 0) return;
  changes.ledger.set(subject, [...(changes.ledger.get(subject) ?? []), ...lines]);
  for (const signer of signers) changes.signers.add(signer);
}

/** The program's private keys by resource name, and whether this run creates them. */
const keys = new Map<string, boolean>();
let keyCreated: pulumi.ResourceHook | undefined;

/** Returns the options of a private key, so that the summary can name the keys that an update deletes or replaces. */
export function trackedKey(name: string, opts: pulumi.CustomResourceOptions): pulumi.CustomResourceOptions {
  keys.set(name, false);
  keyCreated ??= new pulumi.ResourceHook("key-created", (key) => void keys.set(key.name, true), {
    onDryRun: true,
  });
  return {
    ...opts,
    hooks: { ...opts.hooks, beforeCreate: [...(opts.hooks?.beforeCreate ?? []), keyCreated] },
  };
}

/** Name of a random value that is not a key. */
export const secretEnvSalt = "secret-env-salt";

/** Stores the settings and the plan, for the next summary and for commands. */
class SettingsRecord extends pulumi.ComponentResource {
  constructor(gzip: pulumi.Output<string>, opts: pulumi.ComponentResourceOptions) {
    super(settingsType, "settings", {}, opts);
    this.registerOutputs({ gzip });
  }
}

export interface SummaryArgs {
  readonly plan: Plan;
  /** The result of `comparableSettings`. */
  readonly settings: unknown;
  readonly previous: readonly StoredResource[];
  /** Resolves after the preflight has passed. False if `--target` excludes the update's revision. */
  readonly isRecorded: pulumi.Output<boolean>;
}

/** Stores the settings, and schedules the summary. */
export function summarize(
  { plan, settings, previous, isRecorded }: SummaryArgs,
  opts: pulumi.ComponentResourceOptions,
): void {
  const stored = appliedSettings(previous);
  let isPartial = false;
  const gzip = isRecorded.apply((recorded) => {
    isPartial = !recorded;
    const applied = recorded ? { settings, plan } : stored;
    return applied ? settingsOutput(applied) : "";
  });
  new SettingsRecord(gzip, opts);
  if (!pulumi.runtime.hasEngine() || currentMode()?.scope === "volumes") return;
  // The event loop is empty only after every resource was registered and its hooks have run.
  process.once("beforeExit", () => {
    const deletedKeys = previous
      .filter(({ type, urn }) => /:(PrivateKey|RandomBytes)$/.test(type) && hasOwnParent({ urn }))
      .map(({ name }) => name)
      .filter((name) => keys.get(name) !== false && name !== secretEnvSalt);
    const edited = stored ? changedSettingLines(stored.settings, settings) : [];
    const text = summaryText(plan, {
      ...changes,
      isPartial,
      previous,
      settings: edited,
      deletedKeys: deletedKeys.sort(),
    });
    if (text !== undefined) void pulumi.log.info(sanitizeLines(text));
  });
}
