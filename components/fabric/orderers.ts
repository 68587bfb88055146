import type * as pulumi from "@pulumi/pulumi";
import { ledgerVolumes } from "../../src/actions/fabric/ledger/ledger-volumes.js";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import { ActionResource, runsOnce } from "../../src/program/action.js";
import type { QuorumOptions } from "../../src/program/deployment-target.js";
import { dataDirectories } from "../../src/program/fabric/data-directories.js";
import type { FabricDeployment, PartOptions } from "../../src/program/fabric/deployment.js";
import { keptRecord } from "../../src/program/teardown.js";
import { nextEndpointRecord } from "../../src/topology/fabric/changes/history/endpoint-history.js";
import { endpointRecordName } from "../../src/topology/fabric/changes/history/records.js";
import { revokedIn } from "../../src/topology/fabric/changes/pki/trust.js";
import { ordererQuorum } from "../../src/topology/fabric/plan/ordering/orderer.js";
import type { PlannedQuorum } from "../../src/topology/plan/model/quorum.js";
import { Quorum } from "../quorum.js";

/** The orderers of all organisations. None starts unless its ledgers agree with those of the other nodes. */
export class Orderers extends Quorum {
  constructor(
    quorum: PlannedQuorum,
    { plan, previous, target, material, records }: FabricDeployment,
    options: PartOptions & Pick<QuorumOptions, "newKeys">,
  ) {
    const ledgers = ledgerVolumes(plan, (service) => target.templateOf?.(service));
    const hasPartners = plan.partners !== undefined;
    const { fabric } = plan.networks;
    // A recovery may have imported a state from before a revocation.
    const revoked = revokedIn(fabric, previous, fabric.revoked).filter(
      ({ wasEnforced }) => wasEnforced || target.mode.operation,
    );
    super("consortium:fabric:Orderers", quorum, target, {
      ...options,
      material,
      ...dataDirectories(plan, quorum, target, { previous }),
      startCheck: { action: "start-check", spec: { ...ledgers, hasPartners, revoked } },
      record: records.version(quorum, target),
    });
  }
}

/**
 * Records the orderers' endpoints. After the channels have switched to names, restarts the orderers once: a Raft orderer
 * keeps connecting to the old endpoints until then (orderer/consensus/etcdraft/chain.go, writeConfigBlock).
 * @returns the restart, if there is one
 */
export function ordererEndpoints(
  { plan, previous, target }: FabricDeployment,
  { parent, after }: PartOptions,
): pulumi.Resource[] {
  const endpoints = nextEndpointRecord(plan, previous);
  // The teardown follows the preflight, so a refused update does not record a switch to names.
  keptRecord(endpointRecordName, endpoints, {
    parent,
    protect: plan.data === "keep",
    dependsOn: target.mode.onlyAfter(target.end.urn),
  });
  const orderers = plan.quorums.find(({ name }) => name === ordererQuorum);
  if (!endpoints.switched || !orderers) return [];
  const quorum = {
    ...watchedQuorum(plan, orderers),
    stack: target.network.stack,
    network: target.network.id,
  };
  const opts = { parent, dependsOn: [...after], ...runsOnce };
  return [
    new ActionResource(`${ordererQuorum}-reconnect`, { action: "quorum:Restart", spec: { quorum } }, opts),
  ];
}
