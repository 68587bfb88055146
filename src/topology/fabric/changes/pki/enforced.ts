import { serialsInCrl } from "../../../../protocols/fabric/blocks/policy/identity.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import { type EnforcedTrust, type TrustByLedger, trustId } from "../../../plan/monitoring/trust.js";
import { foreignMembers } from "../../plan/partners.js";
import type { FabricPlan, PlannedOrganization } from "../../plan/types.js";
import { deployedFabric } from "../../state/status.js";
import { plannedFacts } from "../history/refusals.js";
import { clientCasOf } from "./client-cas.js";
import { domainOf } from "./issued.js";
import type { PkiPlan } from "./plan.js";
import { casOf, organizationsOf, trustedCaNames } from "./rotation.js";

/** Returns what each channel enforces after an update, as monitoring compares it. */
export function enforcedTrust(
  fabric: FabricPlan,
  pki: PkiPlan,
  status: Status,
): TrustByLedger<EnforcedTrust> {
  const { published } = pki.publication;
  const { retired = [] } = pki.database;
  const revocationsOf = (organization: PlannedOrganization): [string, number][] => {
    const own = published.filter(({ identity }) => domainOf(identity) === organization.domain);
    const serials = own.flatMap((one) => one.serials);
    return [
      ...trustedCaNames(fabric, organization).map((name): [string, number] => [name, serials.length]),
      ...clientCasOf(organization).map((ca): [string, number] => [
        summarize(ca).name,
        Math.max(0, ...(organization.clientCas?.crls ?? []).map((crl) => serialsInCrl(crl, ca).length)),
      ]),
    ];
  };
  // During a rotation, its retired CAs are still trusted. An intermediate CA's root may be another organisation's too.
  const retiredCasOf = ({ name, domain }: PlannedOrganization) =>
    casOf(fabric, name).other === undefined
      ? retired.filter((one) => (one.isCa || one.name === one.issuer) && domainOf(one.name) === domain)
      : [];
  const entries = fabric.channels.map((channel) => {
    const { organizations, ordering } = plannedFacts(fabric, channel.name);
    const own = organizationsOf(fabric).filter(({ mspId }) =>
      [...organizations, ...ordering].includes(mspId),
    );
    const members = [...own, ...foreignMembers(fabric, channel)].map(({ mspId }) => mspId);
    const managed = deployedFabric(status).managed.find(({ name }) => name === `${channel.name}-managed`);
    const removed = [
      ...own.flatMap(retiredCasOf).map(({ key }) => key),
      ...(managed?.result.organizations ?? []).filter((mspId) => !members.includes(mspId)),
    ];
    const trust: EnforcedTrust = {
      revocations: Object.fromEntries(own.flatMap(revocationsOf).filter(([, count]) => count > 0)),
      removed: removed.map(trustId).sort(),
      remedy: `pulumi up --replace '**::${channel.name}-config'`,
    };
    return [channel.name, trust] as const;
  });
  return Object.fromEntries(
    entries.filter(([, one]) => one.removed.length + Object.keys(one.revocations).length > 0),
  );
}
