import { hideAssumed } from "../../config/errors/assumed.js";
import { type Finding, hasErrors, sortFindings } from "../../config/findings.js";
import type { LoadedSettings, LoadedStack } from "../../config/load.js";
import { networkKeys } from "../../config/networks.js";
import { locate } from "../../config/servers.js";
import type { Packages } from "../plan/context.js";
import { withResolvedImages } from "../plan/images/sources.js";
import type { Plan } from "../plan/model/plan.js";
import type { PackageSecrets } from "../plan/package-secrets.js";
import { plannableNetworks } from "../plan/placement/in-pods.js";
import { type PlanOptions, planStack, type StackPlan } from "../plan/plan.js";
import { applyAcceptList } from "./accept.js";
import { checkPlan, checkSettings, concernsServers, invalidatesValue } from "./index.js";
import { overrideTarget } from "./overrides.js";

/** A stack after all offline checks. */
export interface CheckedStack {
  /** All schema and rule findings, sorted by path. */
  readonly findings: readonly Finding[];
  /** Set if rules were skipped, because they depend on invalid values. */
  readonly partial?: true;
  /** Settings and plan, when no finding is an error. */
  readonly valid:
    | {
        /** `images.references` lists every image that is pulled, including the published ones. */
        readonly settings: LoadedSettings;
        readonly plan: Plan;
        /** Passwords in the vendors' packages, by their names in the plan. */
        readonly secrets: PackageSecrets;
      }
    | undefined;
}

/**
 * Validates a loaded stack against all rules, offline. If errors prevent a full plan, validates the part that can be
 * planned. Rules that depend on a value that the schema rejected are skipped.
 * @param packages the vendor packages that were read. If a network's package is missing, only the network's settings
 * are validated, and the network is omitted from the plan.
 */
export function checkStack(
  { stack, settings, findings, assumed }: LoadedStack,
  packages: Packages = {},
): CheckedStack {
  if (!settings) return { findings: sortFindings(findings), valid: undefined, partial: true };
  const known = assumed.length > 0 ? hideAssumed(settings, assumed) : settings;
  const reported = (found: readonly Finding[]) =>
    found
      .filter((finding) => !(settings.cluster && concernsServers(finding)))
      .map((finding) => ({ ...finding, path: locate(finding.path, settings.inventory) }));
  const ofRules = reported(checkSettings(known));
  const invalid = ofRules.find(invalidatesValue);
  if (invalid) {
    const rest = { findings: [...findings, invalid], assumed: [...assumed, invalid.path.split(".")] };
    return checkStack({ stack, settings, ...rest }, packages);
  }
  const own = [...findings, ...ofRules];
  const options = { stack, packages };
  // A plan depends on nearly every value, so none is computed from assumed ones.
  const plannable = hasErrors(own) ? planValidServices : planStack;
  const resolved = withResolvedImages(settings);
  const planned = assumed.length > 0 ? undefined : plannable(resolved, options);
  const ofPlan = [
    ...(planned?.findings ?? []),
    ...reported(planned ? checkPlan(planned.plan, settings) : []),
  ];
  // A name or a domain that is used twice also gives the services' names twice.
  const hasDuplicate = own.some(({ rule }) => rule === "name-twice" || rule === "domain-twice");
  const found = [...own, ...ofPlan.filter(({ rule }) => !(hasDuplicate && rule === "service-twice"))];
  // An invalid `accept` may be meant to list any of the warnings.
  const all = sortFindings(
    assumed.some(([key]) => key === "accept")
      ? found.filter(({ severity }) => severity === "error")
      : applyAcceptList(found, settings.accept),
  );
  const valid =
    planned && !hasErrors(all)
      ? { settings: resolved, plan: planned.plan, secrets: planned.secrets }
      : undefined;
  return { findings: all, valid: valid, ...(assumed.length > 0 ? { partial: true } : {}) };
}

/** Plans only the services whose servers are defined, so that ports and sizes are validated despite other errors. */
function planValidServices(settings: LoadedSettings, options: PlanOptions): StackPlan | undefined {
  if (networkKeys.every((key) => settings[key] === undefined)) return undefined;
  const { servers, images } = settings;
  const registry = images.registry && servers[images.registry.server] && images.registry;
  const rest: LoadedSettings = Object.assign(
    { ...settings, images: { ...images, registry } },
    ...networkKeys.map((key) => ({ [key]: undefined })),
    ...plannableNetworks(settings),
  );
  try {
    const planned = planStack(rest, options);
    // An override may name a service that was left out.
    return { ...planned, findings: planned.findings.filter(({ rule }) => rule !== overrideTarget.id) };
  } catch {
    // The planner failed on errors that are already reported.
    return undefined;
  }
}
