/** Writes the state of a stack without deploying it, which would take many minutes at these sizes. */

import { generateKeyPairSync } from "node:crypto";
import { join } from "node:path";
import { planUpdate } from "../../../src/artifacts/plan-update.js";
import { loadStack, readStackFile } from "../../../src/config/load.js";
import { labelKey } from "../../../src/runtime/stored-names.js";
import type { StateExport } from "../../../src/state/export.js";
import { formatRecord } from "../../../src/state/records.js";
import { settingsOutput, settingsType } from "../../../src/state/settings.js";
import { emptyStatus } from "../../../src/state/status.js";
import { plannedIdentities } from "../../../src/topology/changes/deployed.js";
import { fingerprintsOf } from "../../../src/topology/changes/summary/compare.js";
import { materialSources } from "../../../src/topology/changes/summary/material.js";
import { comparableSettings } from "../../../src/topology/changes/summary/settings.js";
import { plainUpdate, type UpdateConditions } from "../../../src/topology/changes/update-conditions.js";
import { type Plan, workloadName } from "../../../src/topology/plan/model/plan.js";
import { storedAction, storedRecord, storedResource } from "../../../test/support/state/stored.js";

/** Returns a resource of another provider, below one of the package's components. */
const childOf = (parent: string, type: string, name: string, outputs: Record<string, unknown>) => ({
  ...storedResource(`consortium:${parent}$${type}`, name, outputs),
  type,
});

function workloadsOf(plan: Plan) {
  const type = plan.cluster ? "kubernetes:apps/v1:StatefulSet" : "docker:index/container:Container";
  return plan.services.flatMap((service) => [
    childOf("index:Service", type, workloadName(plan, service), {
      labels: [{ label: labelKey.service, value: service.name }],
    }),
    ...service.volumes.map(({ name }) => storedResource("docker:index/volume:Volume", name, { name })),
  ]);
}

function approvalsOf({ networks: { fabric } }: Plan) {
  return (fabric?.channels ?? []).flatMap(({ organizations, chaincodes }) =>
    chaincodes.flatMap(({ channel, name, port, derivedPort, build, packageId, imageIds }) => {
      const spec = { channel, chaincode: { name }, port, derivedPort, build, packageId, imageIds };
      return organizations.map((organization) =>
        storedAction("fabric:ChaincodeApproval", spec, {}, `${channel}-${name}-approve-${organization}`),
      );
    }),
  );
}

function keysOf(plan: Plan, conditions: UpdateConditions) {
  const { certificates } = materialSources(plan, emptyStatus, conditions, "");
  return [...new Set(certificates.map(({ key }) => key))].map((name) => {
    const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const outputs = { publicKeyPem: publicKey.export({ type: "spki", format: "pem" }) };
    return childOf("pki:Authority", "tls:index/privateKey:PrivateKey", name, outputs);
  });
}

/**
 * Returns a state with the stack's settings, plan, identities, workloads, volumes, approvals and keys. It has no certificates,
 * so the next update restarts every node, for which the summary evaluates each outage.
 */
export async function generatedState(folder: string): Promise<StateExport> {
  const { raw, stack } = readStackFile(join(folder, "Pulumi.bench.yaml"));
  const planned = await planUpdate(
    loadStack(raw, { stack, directory: folder }),
    folder,
    emptyStatus,
    "where present",
  );
  const { plan, imageIds } = planned;
  const settings = comparableSettings(planned.written, raw);
  const conditions = plainUpdate(new Date(), () => false);
  const update = { ...planned, settings, conditions, previous: emptyStatus, hasLogin: false, exporter: "" };
  const gzip = settingsOutput({ settings, written: raw, plan, fingerprints: fingerprintsOf(update) });
  const identities = plannedIdentities(planned.settings, plan);
  const resources = [
    storedRecord(formatRecord.name, formatRecord.input),
    storedResource(settingsType, "settings", { gzip }),
    storedAction("index:Revision", { digest: "", identities, imageIds }),
    storedAction("gate:Preflight", { servers: [] }),
    ...workloadsOf(plan),
    ...approvalsOf(plan),
    ...keysOf(plan, conditions),
  ];
  return { deployment: { resources } };
}
