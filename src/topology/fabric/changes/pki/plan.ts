/** The keys, certificates and CRLs of a Fabric network after an update. The program creates them, and the summary compares them. */

import { usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import type { Status } from "../../../../state/status.js";
import type { UpdateConditions } from "../../../changes/update-conditions.js";
import { hasExporter } from "../../../plan/monitoring/roles.js";
import { exporterCertificates } from "../../plan/ordering/kafka/messaging.js";
import type { FabricPlan, PlannedCertificate, PlanWithFabric } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import { recordClientCas } from "./client-cas.js";
import type { ConsenterKeys } from "./consenter-keys.js";
import { planConsenterKeys } from "./consenter-keys.js";
import { type CaDatabase, type Issued, localRevocations, type RetiredCertificate } from "./issued.js";
import type { OrganizationPkiPlan } from "./organization-plan.js";
import { planOrganizationPki } from "./organization-plan.js";
import type { Publication } from "./publication.js";
import { planPublication } from "./publication.js";
import { isCancelled, organizationsOf, retiredCertificates, trustedChains } from "./rotation.js";
import { deliveredIn } from "./unnamed-keys.js";

export interface PkiPlan {
  readonly organizations: readonly OrganizationPkiPlan[];
  /** Set if ZooKeeper and Kafka use TLS. */
  readonly messaging: MessagingPkiPlan | undefined;
  readonly consenters: ConsenterKeys;
  readonly publication: Publication;
  /** The next CA database, without the certificates of this update. */
  readonly database: CaDatabase;
}

/** One CA each for ZooKeeper and Kafka issues these certificates. */
export interface MessagingPkiPlan {
  /** Domain of the ordering organisation, which owns these clusters. */
  readonly domain: string;
  readonly certificates: readonly PlannedCertificate[];
}

/** @throws StatusError */
export function planPki(plan: PlanWithFabric, status: Status, conditions: UpdateConditions): PkiPlan {
  const { fabric } = plan.networks;
  const issued = issuedIn(status);
  const retired = retiredCertificates(fabric, issued);
  const consenters = planConsenterKeys(plan, status, retired, conditions);
  const publication = planPublication(fabric, status, retired, conditions.held);
  const shared = { plan, status, retired, consenters, publication, unavailable: conditions.unavailable };
  return {
    organizations: organizationsOf(fabric).map((one) => planOrganizationPki(one, shared)),
    messaging: planMessagingPki(plan),
    consenters,
    publication,
    database: nextDatabase(fabric, deliveredIn(fabric, status), retired),
  };
}

function planMessagingPki(plan: PlanWithFabric): MessagingPkiPlan | undefined {
  const {
    consensus,
    organizations: [owner],
  } = plan.networks.fabric.ordering;
  if (!usesBrokers(consensus) || !consensus.messagingTls || !owner) return undefined;
  return {
    domain: owner.domain,
    certificates: [...consensus.messagingTls, ...(hasExporter(plan) ? exporterCertificates : [])],
  };
}

function nextDatabase(
  fabric: FabricPlan,
  issued: Issued,
  retired: readonly RetiredCertificate[],
): CaDatabase {
  const earlier = Object.entries(issued.intermediateCas ?? {}).filter(([name]) => !isCancelled(fabric, name));
  const intermediateCas = { ...Object.fromEntries(earlier), ...trustedChains(fabric) };
  const local = localRevocations(fabric.revoked, issued);
  const channelOnly = fabric.revoked.filter((one) => !local.includes(one)).map(({ key }) => key);
  return {
    certificates: issued.certificates,
    ...(Object.keys(intermediateCas).length > 0 && { intermediateCas }),
    revoked: fabric.revoked,
    ...(channelOnly.length > 0 && { channelOnly }),
    ...(issued.exportedKeys && { exportedKeys: issued.exportedKeys }),
    ...recordClientCas(fabric, issued),
    ...(issued.fabricCaRevocations && { fabricCaRevocations: issued.fabricCaRevocations }),
    ...(fabric.caRotations && { caRotations: fabric.caRotations }),
    ...(retired.length > 0 && { retired }),
  };
}
