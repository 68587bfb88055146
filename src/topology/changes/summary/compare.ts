/**
 * Compares an update with the public part of the state. The program and `consortium plan` share it, but in the program
 * the engine decides which services restart.
 */

import { fingerprintOf, summarize } from "../../../protocols/formats/certificate-summary.js";
import { sha256 } from "../../../protocols/formats/sha256.js";
import type { Digests, Fingerprints } from "../../../state/settings.js";
import type { Status } from "../../../state/status.js";
import { exportables, networkTypes } from "../../networks.js";
import type { ResolvedImage } from "../../plan/images/catalogue.js";
import type { CertificateSource, MaterialSources } from "../../plan/model/material.js";
import type { Plan } from "../../plan/model/plan.js";
import { appliedPlan, workloadName } from "../../plan/model/plan.js";
import type { PlannedService } from "../../plan/model/service.js";
import { indexBy } from "../../plan/services-on.js";
import { sidecarsOf } from "../../plan/sidecars.js";
import type { UpdateConditions } from "../update-conditions.js";
import { materialSources } from "./material.js";
import { changedSettingLines } from "./settings.js";
import { changesSubnet, removedWorkloads, specificationParts, wholePart } from "./workloads.js";

/** A planned update. */
export interface Update {
  /** The result of `checkChanges`. */
  readonly plan: Plan;
  /** The result of `comparableSettings`. */
  readonly settings: unknown;
  /** An image that is missing here counts as unchanged. */
  readonly images: readonly ResolvedImage[];
  /** The checksums of the sources that the stack builds, by image name. */
  readonly sources: Digests;
  /** The files of each of these sources. */
  readonly sourceFiles?: Readonly<Record<string, Digests>> | undefined;
  /** Whether images are pulled with credentials. */
  readonly hasLogin: boolean;
  /** The script of the exporters, if the stack has monitoring. */
  readonly exporter: string | undefined;
  /** The servers whose machines the user's program creates. Default: none. */
  readonly machineNames?: readonly string[];
  /** The status before the update. */
  readonly previous: Status;
  readonly conditions: UpdateConditions;
}

const digest = (value: unknown) => sha256(JSON.stringify([value])).slice(0, 16);

const certificateDigest = ({ key, from, lifetime }: CertificateSource) =>
  digest([key, from, lifetime?.durationHours]);

const differing = (before: Digests, after: Digests) =>
  Object.keys({ ...after, ...before }).filter((name) => before[name] !== after[name]);

/** Returns the material in a service's files, with the name of the part that contains it. */
function materialIn({
  files,
  placedMaterial = [],
}: PlannedService): (readonly [part: string, material: string])[] {
  return [
    ...files.flatMap(({ path, source }) =>
      source.kind === "text" ? [] : [[`file ${path}`, source.name] as const],
    ),
    ...placedMaterial.map((name) => [`file ${name}`, name] as const),
  ];
}

const imagesFor = indexBy(({ name, servers }: ResolvedImage) => servers.map((server) => `${name} ${server}`));

const imageOf = ({ images }: Update, { image, server }: PlannedService) =>
  imagesFor(images, `${image} ${server}`)[0];

/** Docker runs an image by its ID, so another registry with the same content replaces no container. */
function imageIdentity({ cluster }: Plan, image: ResolvedImage): string {
  if ("id" in image) return image.id;
  return cluster ? image.reference : image.reference.replace(/^.*@/, "");
}

/** Returns the record that an update stores for the next comparison. */
export function fingerprintsOf(update: Update, sources: MaterialSources = sourcesOf(update)): Fingerprints {
  const { plan, previous } = update;
  const last = previous.settings?.fingerprints;
  const specification = specificationParts(plan, update.hasLogin);
  const imageIds = new Map(previous.images.map(({ name, id }) => [name, id]));
  const services = plan.services.map((service) => {
    const stored = last?.services[service.name];
    const workload = previous.workloads.get(workloadName(plan, service));
    const running =
      workload && (stored?.running?.spec === workload.spec ? stored.running.parts : stored?.parts);
    const values = [
      ...Object.entries(specification(service)),
      ...service.files.map(({ path, source }) => [`file ${path}`, source]),
      ...materialIn(service).map(([part, name]) => {
        const { from, certificates } = sources.material[name] ?? {};
        return [part, [name, from, certificates?.map(certificateDigest)]];
      }),
    ];
    const image = imageOf(update, service);
    const parts: Digests = {
      image: image ? digest(imageIdentity(plan, image)) : stored?.parts.image,
      ...Object.fromEntries(values.map(([part, value]) => [part, digest(value)])),
    };
    // An archive and a reference turn out to be the same image only after the pull.
    const id = image && imageIds.get(image.reference);
    const hasImage = id !== undefined && id === workload?.image;
    const old = running && { ...running, ...(hasImage && { image: String(parts.image) }) };
    const isOutdated = old && differing(old, parts).length > 0;
    return [service.name, { parts, ...(isOutdated && { running: { spec: workload.spec, parts: old } }) }];
  });
  return {
    sources: Object.assign(
      {},
      update.sources,
      ...networkTypes.map((network) => network.certificates?.checksums?.(plan)),
    ),
    sourceFiles: update.sourceFiles,
    certificates: Object.fromEntries(
      sources.certificates.map((one) => [one.resource, certificateDigest(one)]),
    ),
    services: Object.fromEntries(services),
  };
}

const sourcesOf = ({ plan, previous, conditions, exporter }: Update) =>
  materialSources(plan, previous, conditions, exporter);

/**
 * Returns the changes of an update, without its transactions.
 * @returns also `kept`, the PEM of each certificate that stays as it is, by resource name
 */
export function compareUpdate(update: Update) {
  const { plan, previous, machineNames = [] } = update;
  const { settings: applied, workloads } = previous;
  const sources = sourcesOf(update);
  const before = applied?.fingerprints;
  const after = fingerprintsOf(update, sources);
  const { kept, issuedAt, renewed } = compareCertificates(sources.certificates, update);

  const bridges = Map.groupBy(plan.bridges ?? [], ({ server }) => server);
  const ownReasons = (service: PlannedService): string[] => {
    const workload = workloads.get(workloadName(plan, service));
    if (!workload) return [];
    const { parts = {}, running } = after.services[service.name] ?? {};
    // A failed update may have issued a certificate without delivering it.
    const isPending = ({ resource }: CertificateSource) =>
      !kept.has(resource) || (issuedAt.get(resource) ?? 0) > Date.parse(workload.since ?? "");
    const bridge = bridges.get(service.server)?.find(({ name }) => name === service.bridge?.network);
    return [
      ...differing(running?.parts ?? parts, parts),
      ...materialIn(service).flatMap(([part, name]) =>
        sources.material[name]?.certificates?.some(isPending) ? part : [],
      ),
      ...(bridge && changesSubnet(bridge, previous) ? ["subnet"] : []),
      ...(workload.isTainted ? [wholePart] : []),
    ];
  };
  const created = plan.services.filter((one) => !workloads.has(workloadName(plan, one)));
  const isCreated = new Set(created);
  const sidecars = new Set(plan.services.flatMap((one) => sidecarsOf(one, plan.services)));
  const restarted = plan.services
    .filter((one) => !isCreated.has(one) && !(plan.cluster && sidecars.has(one)))
    .flatMap((service) => {
      const changed = sidecarsOf(service, plan.services).filter(
        (one) => isCreated.has(one) || ownReasons(one).length > 0,
      );
      const reasons = [...ownReasons(service), ...changed.map(({ role }) => `its ${role}`)];
      const named = [...new Set(reasons)].filter((one) => one !== wholePart);
      return reasons.length > 0 ? [[service.name, named.length > 0 ? named : [wholePart]] as const] : [];
    });

  const keys = new Set([...sources.keys, ...sources.certificates.map(({ key }) => key)]);
  const short = (checksum: string | undefined) => checksum?.replace("sha256:", "").slice(0, 12) ?? "none";
  return {
    previous,
    kept,
    settings: applied ? changedSettingLines(applied.settings, update.settings) : [],
    sources: differing(before?.sources ?? {}, after.sources).map(
      (name) =>
        `${name}: ${short(before?.sources[name])} → ${short(after.sources[name])}${changedFiles(before?.sourceFiles?.[name], after.sourceFiles?.[name])}`,
    ),
    renewed: renewed.sort(),
    reissued: reissuedBundles(update, kept),
    created: new Set(created.map(({ name }) => name)),
    restarted: new Map<string, readonly string[]>(restarted),
    removed: removedWorkloads(plan, previous),
    newMachines: machineNames.filter(
      (name) => !previous.machines.has(name) && !previous.servers.includes(name),
    ),
    deletedMachines: [...previous.machines.keys()].filter((name) => !machineNames.includes(name)),
    deletedKeys: previous.privateKeys.names.filter((name) => !keys.has(name)),
  };
}

/** Returns the certificates that stay as they are, when each was issued, and those that are due for renewal. */
function compareCertificates(
  planned: readonly CertificateSource[],
  { previous, conditions: { now } }: Update,
) {
  const kept = new Map<string, string>();
  const issuedAt = new Map<string, number>();
  const renewed: string[] = [];
  for (const source of planned) {
    const { resource, key, lifetime } = source;
    const pem = previous.keyResources.get(resource)?.certificate;
    const publicKey = previous.keyResources.get(key)?.publicKey;
    if (!pem || !publicKey) continue;
    const { notBefore, notAfter, key: certified } = summarize(pem);
    issuedAt.set(resource, Date.parse(notBefore));
    const was = previous.settings?.fingerprints?.certificates[resource];
    if (certified !== fingerprintOf(publicKey) || (was && was !== certificateDigest(source))) continue;
    if (lifetime && Date.parse(notAfter) - lifetime.renewBeforeHours * 3_600_000 <= now.getTime())
      renewed.push(resource.replace(/-cert$/, ""));
    else kept.set(resource, pem);
  }
  return { kept, issuedAt, renewed };
}

/** Returns the deployed identities of applications that get another certificate. Only the servers know which were exported. */
function reissuedBundles({ plan, previous }: Update, kept: ReadonlyMap<string, string>): string[] {
  const applied = appliedPlan(previous);
  const before = new Map((applied ? exportables(applied) : []).map((one) => [one.certificate, one.from]));
  return exportables(plan)
    .filter(({ certificate }) => before.has(certificate))
    .filter(({ certificate, resource, from }) =>
      resource ? !kept.has(resource) : digest(from) !== digest(before.get(certificate)),
    )
    .map(({ certificate }) => certificate);
}

function changedFiles(before: Digests | undefined, after: Digests | undefined): string {
  if (!before || !after) return "";
  const names = differing(before, after).map((name) => name.replace(/\p{C}/gu, "?"));
  return ` (${names.slice(0, 5).join(", ")}${names.length > 5 ? `, and ${names.length - 5} more` : ""})`;
}
