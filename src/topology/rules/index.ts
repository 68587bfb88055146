import { unlessAssumed } from "../../config/errors/assumed.js";
import { schemaRules } from "../../config/errors/schema-rules.js";
import type { Finding, RuleDescription } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { identityRule } from "../changes/identities.js";
import { networkTypes } from "../networks.js";
import { imageRules } from "../plan/images/catalogue.js";
import type { Plan } from "../plan/model/plan.js";
import { placementOf } from "../plan/placement/addresses.js";
import { acceptRule, acceptUnused } from "./accept.js";
import {
  addressFamily,
  addressNotIp,
  addressTwice,
  addressUsable,
  bridgeSubnet,
  hostEntries,
} from "./addresses.js";
import { backupComplete, backupCredentials, backupRestDepth } from "./backup.js";
import { clusterRules, exposedService } from "./cluster.js";
import { dataVolume } from "./data-volume.js";
import {
  archiveArchitecture,
  imagePlaceholder,
  imagePlatform,
  imageSource,
  imageUnpinned,
  mirrorCa,
  referenceUnused,
  registryUnused,
} from "./images.js";
import { monitoringSettings, thresholdOrder } from "./monitoring.js";
import { nameTwice, networkMissing, serviceTwice } from "./names.js";
import { overrideRules } from "./overrides.js";
import { portExposure, portOwn, portTwice } from "./ports.js";
import { type Rule, type RuleGroup, runRules } from "./rule.js";
import { jumpAndProxy, jumpHost, loginTwice, proxySecret, serverFits, unknownServer } from "./servers.js";
import { updateRules } from "./updates.js";

const stackRules: readonly Rule<LoadedSettings>[] = [
  addressTwice,
  addressUsable,
  addressFamily,
  loginTwice,
  jumpHost,
  jumpAndProxy,
  proxySecret,
  networkMissing,
  backupCredentials,
  backupRestDepth,
  monitoringSettings,
  thresholdOrder,
];

/** Placement and image rules for all network types. */
const placementRules: readonly Rule<LoadedSettings>[] = [
  unknownServer,
  nameTwice,
  imageSource,
  imagePlaceholder,
  imageUnpinned,
  mirrorCa,
  referenceUnused,
  registryUnused,
  archiveArchitecture,
  ...clusterRules,
];

/** Plan rules for names, ports and sizes, which detect user errors. */
const planRules: readonly Rule<Plan>[] = [
  serviceTwice,
  portTwice,
  portOwn,
  serverFits,
  bridgeSubnet,
  exposedService,
  addressNotIp,
  backupComplete,
];

/** Consistency rules for the planner itself. They require unique service names. */
const plannerRules: readonly Rule<Plan>[] = [portExposure, dataVolume, hostEntries];

const networkRuleGroups = networkTypes.flatMap(({ rules: { groups } }) => groups);

const describedRules: readonly RuleDescription[] = [
  ...stackRules,
  ...placementRules,
  ...networkRuleGroups.flatMap(({ rules }) => rules),
  ...overrideRules,
  ...planRules,
  ...plannerRules,
  ...updateRules,
  ...schemaRules,
  ...imageRules,
  imagePlatform,
  acceptUnused,
];
const accepting = acceptRule(describedRules);
const needServers = new Set(describedRules.filter(({ needsServers }) => needsServers).map(({ id }) => id));

/** All rules. */
export const ruleGroups: readonly RuleGroup[] = [
  { title: "Servers and stack", rules: [...stackRules, accepting, acceptUnused] },
  { title: "Placement and images", rules: [...placementRules, imagePlatform] },
  ...networkRuleGroups,
  { title: "Resources and environment", rules: overrideRules },
  { title: "Generated plan", rules: [...planRules, ...plannerRules] },
  { title: "Images, checked by pulumi preview and up", rules: imageRules },
  { title: "Changes to a deployed stack, checked by pulumi preview and up", rules: [identityRule] },
  { title: "Rules that block only validate and updates", rules: updateRules },
  { title: "File and schema", rules: schemaRules },
];

/** Validates settings against all rules that need no plan. Accepted warnings are not removed here. */
export function checkSettings(settings: LoadedSettings): Finding[] {
  return [
    () => runRules([accepting], settings.accept, ["accept"]),
    () => runRules([...stackRules, ...placementRules], settings),
    ...networkTypes.map(
      ({ rules }) =>
        () =>
          rules.settings(settings),
    ),
  ].flatMap((check) => unlessAssumed(check));
}

/** Validates a plan against the rules that need all services with their ports and limits. */
export function checkPlan(plan: Plan, settings: LoadedSettings): Finding[] {
  const findings = runRules(planRules, plan);
  const guarded = findings.some(({ rule }) => rule === serviceTwice.id)
    ? []
    : [
        ...runRules(placementOf(plan).usesHostNetwork ? plannerRules : [dataVolume], plan),
        ...networkTypes.flatMap(({ rules }) => rules.plan?.(plan) ?? []),
      ];
  return [...findings, ...guarded, ...runRules([imagePlatform], { settings, plan })];
}

/** Checks whether a finding concerns servers, which a stack on a cluster does not have. */
export function concernsServers({ rule, path }: Finding): boolean {
  return needServers.has(rule) || /^servers($|[.[])/.test(path);
}

/** Checks whether a finding rejects a value that other rules rely on, such as a version. */
export function invalidatesValue({ rule }: Finding): boolean {
  return describedRules.some(({ id, invalidates }) => id === rule && invalidates);
}

/** Returns an error for each warning about an image that the stack does not run yet. @param deployed references by name */
export function newImageRefusals(
  settings: LoadedSettings,
  deployed: Readonly<Record<string, string>>,
): Finding[] {
  const ids = describedRules.filter(({ refusesNewImage }) => refusesNewImage).map(({ id }) => id);
  return checkSettings(settings)
    .filter(({ rule }) => ids.includes(rule) && !settings.accept.includes(rule))
    .filter(({ path, found = "" }) => !deployed[path.replace("images.references.", "")]?.includes(found))
    .map((finding) => ({ ...finding, severity: "error" }));
}
