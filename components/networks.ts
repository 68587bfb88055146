import * as pulumi from "@pulumi/pulumi";
import { partnerCheckSpec } from "../src/actions/partners.js";
import type { TlsClient } from "../src/actions/tls-over.js";
import { readBundled } from "../src/runtime/checkout.js";
import { partnerCheckName } from "../src/state/deployment.js";
import { formatRecord } from "../src/state/records.js";
import type { Status } from "../src/state/status.js";
import { referencesByName } from "../src/topology/plan/images/catalogue.js";
import { hasCluster, type Plan } from "../src/topology/plan/model/plan.js";
import { hasExporter } from "../src/topology/plan/monitoring/roles.js";
import { commandOnDelete } from "./action.js";
import type { DeploymentTarget, DeploymentTargetArgs, StateParent } from "./deployment-target.js";
import { DockerTarget } from "./docker/target.js";
import { fabricComponents } from "./fabric/network-type.js";
import { fiscoComponents } from "./fisco/network-type.js";
import { buildImages } from "./images/builds.js";
import { JournalRecord } from "./journal.js";
import { Monitoring } from "./monitoring/monitoring.js";
import type { DeployedNetwork, NetworkComponents, NetworkTypeOutputs } from "./network-type.js";
import { refusePrematureCertificates } from "./pki/certificate-authority.js";
import { refuseReplacement } from "./previous-state.js";
import { revision } from "./revision.js";
import { secretEnvMaterial } from "./service/material.js";
import type { CheckedStack } from "./stack.js";
import { refuseWithoutSummary, summarize } from "./summary.js";
import { dataCheck, destroyCheck, keptRecords } from "./teardown.js";
import { wefeComponents } from "./wefe/network-type.js";

/** The network types, in creation order. */
const kinds: readonly NetworkComponents[] = [fabricComponents, fiscoComponents, wefeComponents];

/** The outputs of a stack. */
export interface StackOutputs extends Partial<NetworkTypeOutputs> {
  /** `name → address` of the services that clients connect to. */
  readonly endpoints: Readonly<Record<string, string>>;
  /** `name → host:port` for clients outside the cluster. If this is set, `endpoints` holds in-cluster addresses. */
  readonly outside?: NonNullable<DeploymentTarget["outside"]>;
  /** The CA, certificate and key with which Prometheus scrapes the exporters. Secret. */
  readonly monitoringClient?: Monitoring["client"];
  /** Expiry date by certificate, ISO 8601. */
  readonly certificates: pulumi.Output<Readonly<Record<string, string>>>;
  /** The connection details and credentials that CLI commands use on the running network. Secret. */
  readonly operations: pulumi.Output<unknown>;
  /** The version of each network, by network type, and the image references under `images`. */
  readonly versions: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
}

/** Returns the certificates with which the last update's quorums are probed, by type of quorum. Secret. */
export function quorumClientsIn({ outputs }: Status): Readonly<Record<string, TlsClient>> {
  return Object.assign({}, ...kinds.map((kind) => kind.quorumClients?.(outputs.operations)));
}

export type CreateTarget = (args: DeploymentTargetArgs, parent: StateParent) => DeploymentTarget;

/** Chooses a plan's deployment target. The Kubernetes SDK takes 0.4 s to load, so only a cluster loads it. */
export async function loadTarget(plan: Plan): Promise<CreateTarget> {
  if (!hasCluster(plan)) return (args, parent) => new DockerTarget(args, parent);
  const { KubernetesTarget } = await import("./kubernetes/target.js");
  return (args, parent) => new KubernetesTarget(plan, args, parent);
}

/**
 * Creates a stack's networks: first their genesis records, then the shared deployment target, then their services.
 * @param parent the common parent of all resources; by default, the root stack resource
 */
export function createNetworks(
  stack: CheckedStack,
  createTarget: CreateTarget,
  parent?: pulumi.Resource,
): StackOutputs {
  const { plan, secrets, previous, refusal, conditions } = stack;
  const networks = kinds.flatMap((kind) => {
    const network = kind.create(plan, parent, {
      previous,
      conditions,
      secrets: stack.secretEnv ?? new Map(),
    });
    return network ? [{ ...kind, network }] : [];
  });
  const holder = networks.find(({ ownsSharedResources }) => ownsSharedResources);
  const [issued, resolveIssued] = pulumi.deferredOutput<unknown>();
  const kept = { ...(parent && { parent }), protect: plan.data === "keep" };
  const format = new pulumi.Stash(formatRecord.name, { input: formatRecord.input }, kept);
  const { journal } = previous;
  if (journal.serial > 0) new JournalRecord(journal, kept);
  const beforePreflight = async () => {
    if (refusal) throw refusal;
    await stack.machines?.beforePreflight();
    await refusePrematureCertificates();
    for (const { network } of networks) await network.checkLedgers?.();
  };
  const args: DeploymentTargetArgs = {
    stack,
    secretEnv: secretEnvMaterial(stack.secretEnv ?? new Map(), parent ? { parent } : {}),
    afterGenesisCheck: (id) =>
      networks
        .reduce(
          (known, { network }) => network.afterGenesisCheck?.(known) ?? known,
          format.urn.apply(() => id),
        )
        .apply((known) => beforePreflight().then(() => known, refuseWithoutSummary)),
    revision: (network, checked) => {
      const opts = parent ? { parent } : {};
      const { published, isRecorded } = revision(
        {
          plan,
          record: stack.record,
          previous,
          network,
          checked: buildImages(stack, checked, opts),
          certificates: issued,
        },
        // The state must stay readable for as long as it has the teardown, which depends on the revision.
        { ...opts, dependsOn: [format] },
      );
      const exporter = hasExporter(plan) ? readBundled("exporter.mjs") : undefined;
      summarize({ ...stack, hasLogin: stack.login !== undefined, exporter, isRecorded }, opts);
      return published;
    },
  };
  const stateParent = holder
    ? { name: holder.key, parent: holder.network, before: { parent } }
    : { name: "network", ...(parent ? { parent } : {}) };
  const target = createTarget(args, stateParent);
  const created = new Map<string, DeployedNetwork>();
  for (const { key, network } of networks)
    created.set(key, network.deployTo(target, { secrets, deployed: created }));
  const all = [...created.values()];
  const ofNetworks = pulumi
    .all(all.map((one) => one.certificates))
    .apply((known): Readonly<Record<string, string>> => Object.assign({}, ...known));
  const monitoring = hasExporter(plan)
    ? new Monitoring(
        "monitoring",
        {
          plan,
          target,
          certificates: ofNetworks,
          alertmanagerConfig: stack.alertmanagerConfig,
          trust: Object.assign({}, ...all.map(({ trust }) => trust)),
          material: new Map(all.flatMap(({ shared }) => [...(shared?.material ?? [])])),
          after: networks.map(({ network }) => network),
        },
        parent ? { parent } : {},
      )
    : undefined;
  if (keptRecords.length > 0)
    dataCheck("records-check", stack, { ...(parent && { parent }), dependsOn: [...keptRecords] });
  const services = [...networks.map(({ network }) => network), ...(monitoring ? [monitoring] : [])];
  const check = destroyCheck(plan, previous, { ...(parent && { parent }), dependsOn: services });
  partnerCheck(plan, previous, { ...(parent && { parent }), dependsOn: [check] });
  const certificates = monitoring?.certificates ?? ofNetworks;
  resolveIssued(certificates);
  return {
    ...Object.assign({}, ...all.map(({ own }) => own)),
    endpoints: Object.assign({}, ...all.map(({ endpoints }) => endpoints)),
    ...(target.outside ? { outside: target.outside } : {}),
    ...(plan.monitoring && monitoring && { monitoringClient: monitoring.client }),
    certificates,
    operations:
      all.map(({ operations }) => operations).find((reported) => reported !== undefined) ??
      pulumi.secret({ stack: plan.stack }),
    versions: {
      ...Object.fromEntries(
        [...created].flatMap(([key, { version }]) => (version === undefined ? [] : [[key, version]])),
      ),
      images: referencesByName(stack.images),
    },
  };
}

/**
 * Makes `pulumi destroy` fail while the stack has partners. The resource stays after the last one has left, because its
 * deletion would run the check with the earlier list.
 * @param opts.dependsOn the check of every destroy, so that the engine deletes this resource before any other
 */
function partnerCheck(plan: Plan, previous: Status, opts: pulumi.CustomResourceOptions): void {
  if (!plan.partners && !previous.partnerCheck) return;
  const spec = partnerCheckSpec(plan) ?? { stack: plan.stack, partners: [] };
  commandOnDelete(
    partnerCheckName,
    { action: partnerCheckName, spec },
    { ...opts, hooks: refuseReplacement(partnerCheckName, previous) },
  );
}
