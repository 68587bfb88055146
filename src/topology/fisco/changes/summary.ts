import { isDeepStrictEqual } from "node:util";
import type { Status } from "../../../state/status.js";
import type { Prediction } from "../../network-type.js";
import type { MaterialSources } from "../../plan/model/material.js";
import { certificateId, keyResources } from "../plan/certificates/planned.js";
import { certificateIdIn, planMaterial } from "../plan/material.js";
import { invitationOf } from "../plan/partners/plan.js";
import type { FiscoPlan } from "../plan/types.js";
import { deployedChain } from "../state.js";
import { hasCommittee } from "./committee.js";
import { nextRecord } from "./history.js";

/** Describes the keys and the material of a chain after an update. Its certificates are derived from its keys. */
export function fiscoSources(fisco: FiscoPlan, status: Status): MaterialSources {
  const { all, current, planned, stored } = keyResources("fisco-keys", fisco, status);
  const resources = new Map(all.map(({ id, resource }) => [id, resource]));
  const resourceOf = (id: string) => resources.get(current(id));
  const invitation = invitationOf(fisco);
  const term = [fisco.validityDays, invitation?.ca, invitation?.certificate];
  const material = planMaterial(fisco).map(({ name, keys }) => [
    name,
    { from: certificateIdIn(name) ? [keys.map(resourceOf), term] : keys.slice(-1).map(resourceOf) },
  ]);
  return {
    keys: all.map(({ resource }) => resource),
    certificates: [],
    material: Object.fromEntries(material),
    trust: stored
      .filter(({ id, owner }) => id === certificateId.node(owner) && !planned.some((one) => one.id === id))
      .map(({ id }) => id)
      .sort(),
    expiry: [term, fisco.certificates.map(({ id }) => id)],
  };
}

/** Names the pending changes of a running chain. Their transactions depend on what its nodes report. */
export function predictFisco(fisco: FiscoPlan, status: Status): Prediction {
  const { committee, completed, hasRecord, systemConfig } = deployedChain(status);
  if (fisco.invitation || !hasRecord) return {};
  const { nodes, partnerNodes = {} } = nextRecord(fisco, status);
  const pending = [
    ...Object.entries(nodes).map(([name, one]) => ({ ...one, name })),
    ...Object.values(partnerNodes),
  ]
    .filter(({ changed }) => changed > (completed?.revision ?? 0))
    .map(({ name }) => name);
  const subjects = [
    ...(pending.length > 0
      ? [`the membership of ${pending.join(", ")}, and whether the quorum allows them`]
      : []),
    ...(fisco.systemConfig && !isDeepStrictEqual(systemConfig?.spec.values, fisco.systemConfig)
      ? ["the system settings"]
      : []),
    ...(!committee && hasCommittee(fisco, status) ? ["the permissions"] : []),
  ];
  return {
    unknown: subjects.map((one) => `the transactions with which the chain's admin account changes ${one}`),
  };
}
