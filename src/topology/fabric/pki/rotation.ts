/** Rotation of an organisation's CAs and of its nodes' TLS keys. */
import type { CaRotation } from "../../../config/ca-rotation.js";
import {
  type CaGenerations,
  caGenerations,
  phaseCount,
  phaseOutOfOrder,
  phaseValues,
  resetTo,
} from "../../ca-rotation.js";
import { summarize } from "../../certificate-summary.js";
import type { Rule } from "../../rules/rule.js";
import { hasRaftLog, isByzantine } from "../ordering/traits.js";
import type { FabricPlan } from "../types.js";
import { domainOf, type Issued, latestKey, type RetiredCertificate } from "./issued.js";

/** Returns an organisation's entry. Its name may be a property of Object, such as `constructor`. */
export function rotationOf(rotations: Issued["caRotations"], organization: string): CaRotation | undefined {
  return new Map(Object.entries(rotations ?? {})).get(organization);
}

/** Returns the generations of an organisation's trusted CAs. */
export function casOf({ caRotations }: Pick<Issued, "caRotations">, organization: string): CaGenerations {
  return caGenerations(rotationOf(caRotations, organization));
}

const organizationsOf = ({ organizations, ordering }: FabricPlan) => [
  ...new Map([...ordering.organizations, ...organizations].map((one) => [one.name, one])).values(),
];

/** Returns the recorded retired certificates, and those that this plan retires. Their keys are never certified again. */
export function retiredCertificates(fabric: FabricPlan, issued: Issued): RetiredCertificate[] {
  const retired = new Map(issued.retired?.map((one) => [one.serial, one]));
  if (!fabric.caRotations && fabric.revoked.every(({ tlsKey }) => !tlsKey)) return [...retired.values()];
  for (const certificate of [...issued.certificates, ...issued.otherCertificates].map(summarize)) {
    const { name = "" } =
      organizationsOf(fabric).find(({ domain }) => domain === domainOf(certificate.issuer)) ?? {};
    const generation = Number(/^[a-z]+-(\d+)\./.exec(certificate.issuer)?.[1] ?? 1);
    const cause =
      generation < casOf(fabric, name).issuing
        ? rotationOf(fabric.caRotations, name)
        : fabric.revoked.find(({ tlsKey }) => tlsKey === certificate.key);
    if (cause && !retired.has(certificate.serial))
      retired.set(certificate.serial, { ...certificate, date: cause.date });
  }
  return [...retired.values()];
}

/** Returns why an orderer cannot get a new TLS key, or undefined if it can. */
export function cannotRekeyOrderer({ ordering }: FabricPlan, issued: Issued) {
  if (isByzantine(ordering.consensus))
    return {
      message: "a BFT consenter cannot change its keys",
      remedy: "replace the orderers by orderers of a new organisation (docs/networks/fabric-bft.md)",
    };
  const planned = ordering.organizations.flatMap(({ orderers }) => orderers);
  // `forget` and `restore` remove the channels' updates from the state, but not the keys.
  const deployed =
    issued.orderers.length > 0 ? issued.orderers : issued.tlsKeys.map(({ identity }) => identity);
  // Between its restart and the channel update, the consenter has no vote. The others must order that update.
  if (hasRaftLog(ordering.consensus) && planned.filter((name) => deployed.includes(name)).length < 3)
    return {
      message: "with fewer than 3 deployed orderers, the channels would lose their quorum",
      remedy: "add orderers until there are 3, and run pulumi up first",
    };
  return undefined;
}

/** Returns why an organisation's CA rotation cannot be in the phase that the plan names, or undefined if it can. */
export function cannotRotateCa(fabric: FabricPlan, issued: Issued, organization: string) {
  const planned = organizationsOf(fabric).find(({ name }) => name === organization);
  const [desired, started] = [fabric, issued].map(({ caRotations }) => rotationOf(caRotations, organization));
  const steps = phaseCount(desired) - phaseCount(started);
  // In a new organisation, no node or channel trusts an earlier CA.
  if (!planned || issued.keys.every(({ identity }) => domainOf(identity) !== planned.domain))
    return undefined;
  const misplaced = phaseOutOfOrder(desired, started);
  if (misplaced) return misplaced;
  const stillRetired = () => {
    const retired = retiredCertificates(fabric, issued).map(({ key }) => key);
    return planned.orderers.some((name) =>
      retired.includes(latestKey({ keys: issued.tlsKeys }, name)?.fingerprint ?? ""),
    );
  };
  if (
    steps === 1 &&
    (phaseCount(started) !== phaseCount(rotationOf(issued.appliedRotations, organization)) ||
      (desired?.phase === "complete" && stillRetired()))
  )
    return {
      message: `the phase ${started?.phase} has not reached every node and channel yet`,
      remedy: `${resetTo(started)}, and run pulumi up first`,
    };
  if (casOf(fabric, organization).other === undefined) return undefined;
  if (planned.clientCas)
    return {
      message:
        "Fabric can restrict admins and nodes to only one CA, so the client CAs could issue them during a rotation",
      remedy: `remove the clientCas of ${organization} until the rotation is complete`,
    };
  // A phase that has started must be able to finish.
  return steps === 1 && planned.orderers.length > 0 ? cannotRekeyOrderer(fabric, issued) : undefined;
}

interface Subject {
  readonly written: FabricPlan;
  readonly fabric: FabricPlan;
  readonly issued: Issued;
}

const caRotationOrder: Rule<Subject> = {
  id: "ca-rotation",
  severity: "error",
  holds: "a CA rotation must advance one phase at a time, each after the previous one was applied",
  source: "project rule: a node or channel that does not trust a CA rejects all its certificates",
  check: ({ fabric, issued }, at) =>
    organizationsOf(fabric).flatMap(({ name }) => {
      const refusal = cannotRotateCa(fabric, issued, name);
      const values = phaseValues(rotationOf(fabric.caRotations, name));
      return refusal ? at(["caRotations", name], { ...refusal, ...values }) : [];
    }),
};

const ordererTlsKey: Rule<Subject> = {
  id: "orderer-tls-key",
  severity: "error",
  holds: "the TLS key of a consenter may change only in a Raft network with at least 3 orderers",
  source: "Fabric docs, raft_configuration.md: TLS certificate rotation for an orderer node",
  check: ({ written, fabric, issued }, at) =>
    written.revoked.flatMap(({ tlsKey }, index) => {
      if (issued.revoked.some((recorded) => recorded.tlsKey === tlsKey)) return [];
      const orderer = fabric.ordering.organizations
        .flatMap(({ orderers }) => orderers)
        .find((name) => tlsKey && latestKey({ keys: issued.tlsKeys }, name)?.fingerprint === tlsKey);
      const refusal = orderer && cannotRekeyOrderer(fabric, issued);
      if (!refusal) return [];
      const allowed = "an orderer of a Kafka network, or of a Raft network with 3 or more orderers";
      const remedy = `delete tlsKey; ${refusal.remedy}`;
      return at(["revoked", index, "tlsKey"], { ...refusal, found: orderer, allowed, remedy });
    }),
};

export const rotationRules: readonly Rule<Subject>[] = [caRotationOrder, ordererTlsKey];
