/** Collects what an update changes, and logs one summary when the engine has processed all resources. */

import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { withoutSecrets } from "../config/secrets.js";
import { readBundled } from "../runtime/checkout.js";
import { sanitizeLines } from "../runtime/sanitize.js";
import { formatRecord } from "../state/records.js";
import { settingsOutput, settingsType } from "../state/settings.js";
import { completedSettings } from "../topology/changes/deployed.js";
import { compareUpdate, fingerprintsOf, type Update } from "../topology/changes/summary/compare.js";
import { summaryText } from "../topology/changes/summary/text.js";
import type { Transaction } from "../topology/network-type.js";
import { hasExporter } from "../topology/plan/monitoring/roles.js";
import { inputsOf, secretsOf } from "./deployed-stack.js";
import type { CheckedStack } from "./stack.js";

/** The changes of this run. One record is enough, because a program deploys only one consortium. */
export const changes = {
  created: new Set<string>(),
  restarted: new Set<string>(),
  /** The servers whose machines are updated in place. */
  machines: new Set<string>(),
  transactions: [] as Transaction[],
};

/** Adds the changes that transactions make to a subject such as `channel mychannel`, and the identities that sign them. */
export function reportTransactions(
  subject: string,
  lines: readonly string[],
  signers: readonly string[],
): void {
  changes.transactions.push({ subject, lines, signers });
}

let isRefused = false;

/** Rethrows the error that ends an update before its preflight. Its summary would list changes that it has not made. */
export function refuseWithoutSummary(error: unknown): never {
  isRefused = !pulumi.runtime.isDryRun();
  throw error;
}

/** The program's private keys by resource name, and whether this run creates them. */
const keys = new Map<string, boolean>();
/** The components that hold these keys, with their certificates. */
export const keyComponents = new Set<pulumi.Resource>();
let keyCreated: pulumi.ResourceHook | undefined;

/** Returns the options of a private key, so that the summary can name the keys that an update deletes or replaces. */
export function trackedKey(name: string, opts: pulumi.CustomResourceOptions): pulumi.CustomResourceOptions {
  keys.set(name, false);
  if (opts.parent) keyComponents.add(opts.parent);
  keyCreated ??= new pulumi.ResourceHook("key-created", (key) => void keys.set(key.name, true), {
    onDryRun: true,
  });
  return {
    ...opts,
    hooks: { ...opts.hooks, beforeCreate: [...(opts.hooks?.beforeCreate ?? []), keyCreated] },
  };
}

/** Stores the settings and the plan, for the next summary and for commands. */
class SettingsRecord extends pulumi.ComponentResource {
  constructor(
    outputs: Readonly<Record<"gzip" | "secrets", pulumi.Output<unknown>>>,
    opts: pulumi.ComponentResourceOptions,
  ) {
    super(settingsType, "settings", {}, opts);
    this.registerOutputs({ ...formatRecord.input, ...outputs });
  }
}

/** Returns what a summary compares with the state. */
export function updateOf(stack: CheckedStack): Update {
  const exporter = hasExporter(stack.plan) ? readBundled("exporter.mjs") : undefined;
  return { ...stack, hasLogin: stack.login !== undefined, exporter };
}

/**
 * Stores the settings, and schedules the summary.
 * @param isRecorded resolves after the preflight has passed. False if `--target` excludes the update's revision
 */
export function summarize(
  stack: CheckedStack,
  isRecorded: pulumi.Output<boolean>,
  opts: pulumi.ComponentResourceOptions,
): void {
  const { plan, settings, previous, written, isInCode, mode } = stack;
  const update = updateOf(stack);
  const stored = previous.settings;
  // An earlier release may have stored secrets in plain text.
  const completed = withoutSecrets(completedSettings(previous));
  const preceding = isDeepStrictEqual(completed, settings) ? undefined : completed;
  let isPartial = false;
  const gzip = isRecorded.apply((recorded) => {
    isPartial = !recorded;
    const applied = recorded
      ? {
          settings,
          written,
          isInCode,
          preceding,
          plan,
          fingerprints: fingerprintsOf(update),
          inputs: inputsOf(stack),
        }
      : stored;
    return applied ? settingsOutput(applied) : "";
  });
  const secrets = pulumi.secret(
    isRecorded.apply((recorded) => (recorded ? secretsOf(stack) : previous.secrets)),
  );
  new SettingsRecord({ gzip, secrets }, opts);
  if (!pulumi.runtime.hasEngine() || mode.operation?.scope === "volumes") return;
  const compared = compareUpdate(update);
  // The event loop is empty only after every resource was registered and its hooks have run.
  process.once("beforeExit", () => {
    if (isRefused) return;
    // Only the engine knows about changed secrets, a refresh and `--replace`.
    const restarted = new Map(
      [...changes.restarted].map((name) => [name, compared.restarted.get(name) ?? []]),
    );
    const deletedKeys = previous.privateKeys.names.filter((name) => keys.get(name) !== false);
    const text = summaryText(plan, {
      ...compared,
      ...changes,
      updatedMachines: [...changes.machines],
      isPartial,
      restarted,
      deletedKeys,
    });
    if (text !== undefined) void pulumi.log.info(sanitizeLines(text));
  });
}
