import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import type { KnownRevocations, PlanOrigin } from "../../../network-type.js";
import type { FabricPlan } from "../../plan/types.js";
import { clientCasOf } from "./client-cas.js";
import { organizationOf } from "./revocation.js";
import { organizationsOf } from "./rotation.js";
import { clientsOf, revokedIn } from "./trust.js";
import { deliveredIn, replacedNodeKeys } from "./unnamed-keys.js";

/** Returns what an update of this plan revokes. An organisation or a client CA that has left needs no revocation. */
export function knownRevocations(
  stack: string,
  fabric: FabricPlan,
  status: Status,
  origin: PlanOrigin,
): KnownRevocations {
  const issued = deliveredIn(fabric, status);
  const revoked = revokedIn(fabric, status, [...fabric.revoked, ...replacedNodeKeys(fabric, issued)]);
  const ofOwnCas = issued.certificates
    .map(summarize)
    .filter(({ name }) => organizationOf(fabric, name))
    .flatMap(({ name, serial, key }) => [
      [serial, `Run: npx consortium certs revoke ${name} --key ${key.slice(0, 19)} --stack ${stack}`],
      [name, `Put the entry of ${name} back into fabric.revoked`],
    ]);
  // `maintain` publishes newer CRLs than the last update had. Repeating that update creates no channel, and removes no CRL.
  const ofClientCas = (origin === "last update" ? [] : organizationsOf(fabric))
    .flatMap(clientCasOf)
    .map((ca) => [clientsOf(ca), `Put the newest CRL of the ${clientsOf(ca)} into that CA's crlFile`]);
  return {
    serials: revoked.map(({ serial }) => serial),
    remedies: Object.fromEntries([...ofOwnCas, ...ofClientCas]),
  };
}
