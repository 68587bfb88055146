/** Rotation of an organisation's CAs and of its nodes' TLS keys. */
import { type CaRotation, rotationPhases } from "../../../config/fabric/certificates.js";
import type { Rule } from "../../rules/rule.js";
import { hasRaftLog, isByzantine } from "../ordering/traits.js";
import type { FabricPlan } from "../types.js";
import { domainOf, type Issued, latestKey, type RetiredCertificate, summarize } from "./issued.js";

/** Returns an organisation's entry. Its name may be a property of Object, such as `constructor`. */
export function rotationOf(rotations: Issued["caRotations"], organization: string): CaRotation | undefined {
  return new Map(Object.entries(rotations ?? {})).get(organization);
}

/** The generations of an organisation's trusted CAs. */
export interface CaGenerations {
  /** The generation that issues certificates. */
  readonly issuing: number;
  /** During a rotation: the next generation, or the previous one. */
  readonly other?: number;
}

export function caGenerations(
  { caRotations }: Pick<Issued, "caRotations">,
  organization: string,
): CaGenerations {
  const { generation = 1, phase = "complete" } = rotationOf(caRotations, organization) ?? {};
  if (phase === "trust") return { issuing: generation - 1, other: generation };
  return phase === "reissue" ? { issuing: generation, other: generation - 1 } : { issuing: generation };
}

/** Returns the first label of a CA's common name. Fabric rejects two roots with one subject, so each has its own. */
export function caLabel(kind: "ca" | "tlsca" | "adminca", generation: number): string {
  return generation === 1 ? kind : `${kind}-${generation}`;
}

/** Counts the phases of all rotations so far. */
function phaseCount(rotation: CaRotation | undefined): number {
  return rotation ? (rotation.generation - 2) * 3 + rotationPhases.indexOf(rotation.phase) + 1 : 0;
}

/** Checks whether two entries name the same phase of the same rotation. */
export const isSamePhase = (one: CaRotation | undefined, other: CaRotation | undefined): boolean =>
  phaseCount(one) === phaseCount(other);

/** Returns the phase that follows. After `complete`, a new rotation starts. */
export function nextPhase(rotation: CaRotation | undefined, date: string): CaRotation {
  const count = phaseCount(rotation);
  return { generation: Math.floor(count / 3) + 2, phase: rotationPhases[count % 3] ?? "trust", date };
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
      generation < caGenerations(fabric, name).issuing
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
  // Between its restart and the channel update, the consenter has no vote. The others must order that update.
  if (hasRaftLog(ordering.consensus) && planned.filter((name) => issued.orderers.includes(name)).length < 3)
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
  const restore = started ? `set ${JSON.stringify(started)}` : "delete the entry";
  // In a new organisation, no node or channel trusts an earlier CA.
  if (!planned || issued.keys.every(({ identity }) => domainOf(identity) !== planned.domain))
    return undefined;
  if (steps < 0) return { message: "a CA rotation cannot be reverted", remedy: restore };
  if (steps > 1)
    return {
      message: "each phase of a CA rotation needs its own update",
      remedy: `${restore}, and let npx consortium certs rotate-ca ${organization} write each phase`,
    };
  const stillRetired = () => {
    const retired = retiredCertificates(fabric, issued).map(({ key }) => key);
    return planned.orderers.some((name) =>
      retired.includes(latestKey({ keys: issued.tlsKeys }, name)?.fingerprint ?? ""),
    );
  };
  if (
    steps === 1 &&
    (!isSamePhase(started, rotationOf(issued.appliedRotations, organization)) ||
      (desired?.phase === "complete" && stillRetired()))
  )
    return {
      message: `the phase ${started?.phase} has not reached every node and channel yet`,
      remedy: `${restore}, and run pulumi up first`,
    };
  if (caGenerations(fabric, organization).other === undefined) return undefined;
  if (planned.clientCas)
    return {
      message:
        "Fabric can restrict admins and nodes to only one CA, so the client CAs could issue them during a rotation",
      remedy: `remove the clientCas of ${organization} until the rotation is complete`,
    };
  return planned.orderers.length > 0 ? cannotRekeyOrderer(fabric, issued) : undefined;
}

interface Subject {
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
      const desired = rotationOf(fabric.caRotations, name);
      const found = desired ? `${desired.phase} of generation ${desired.generation}` : "no entry";
      const allowed = "the phase in the Pulumi state, or the next one";
      return refusal ? at(["caRotations", name], { ...refusal, found, allowed }) : [];
    }),
};

const ordererTlsKey: Rule<Subject> = {
  id: "orderer-tls-key",
  severity: "error",
  holds: "the TLS key of a consenter may change only in a Raft network with at least 3 orderers",
  source: "Fabric docs, raft_configuration.md: TLS certificate rotation for an orderer node",
  check: ({ fabric, issued }, at) =>
    fabric.revoked.flatMap(({ tlsKey }, index) => {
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
