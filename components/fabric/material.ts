import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { material } from "../../src/topology/fabric/material.js";
import { exporterCertificates } from "../../src/topology/fabric/ordering/kafka/messaging.js";
import { usesBrokers } from "../../src/topology/fabric/ordering/traits.js";
import type { PlanWithFabric } from "../../src/topology/fabric/types.js";
import type { Plan } from "../../src/topology/model/plan.js";
import { MessagingPki } from "./pki/messaging-pki.js";

/** Creates the CAs and certificates of the ZooKeeper and Kafka clusters, if they use TLS. */
export function messagingPki(
  plan: PlanWithFabric,
  keep: boolean,
  parent: pulumi.Resource,
): MessagingPki | undefined {
  const { consensus, organizations } = plan.networks.fabric.ordering;
  const [owner] = organizations;
  if (!usesBrokers(consensus) || !consensus.messagingTls || !owner) return undefined;
  return new MessagingPki(
    "messaging",
    {
      domain: owner.domain,
      certificates: [...consensus.messagingTls, ...(plan.monitoring ? exporterCertificates : [])],
      protect: keep,
      lifetime: plan.networks.fabric.certificates,
    },
    { parent },
  );
}

/** Generates each peer's CouchDB password, and the `[admins]` configuration section that contains it. */
export function couchdbMaterial(plan: Plan, parent: pulumi.Resource): [string, pulumi.Output<string>][] {
  const peers = plan.services.filter(
    (s) => s.role === "peer" && s.env.CORE_LEDGER_STATE_STATEDATABASE === "CouchDB",
  );
  return peers.flatMap((peer): [string, pulumi.Output<string>][] => {
    const password = new random.RandomPassword(
      `couchdb-${peer.name}-password`,
      { length: 32, special: false },
      { parent },
    ).result;
    const user = peer.env.CORE_LEDGER_STATE_COUCHDBCONFIG_USERNAME ?? "";
    return [
      [material.couchdbPassword(peer.name), password],
      [material.couchdbAdmins(peer.name), pulumi.interpolate`[admins]\n${user} = ${password}\n`],
    ];
  });
}
