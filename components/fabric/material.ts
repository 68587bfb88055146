import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { material } from "../../src/topology/fabric/material.js";
import type { Plan } from "../../src/topology/model/plan.js";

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
