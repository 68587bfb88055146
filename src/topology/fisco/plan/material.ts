import {
  issueCertificate,
  requestedKey,
  signingRequest,
  type ValidityPeriod,
} from "../../../protocols/fisco/certificate.js";
import { curveOf, keyPem, nodeId } from "../../../protocols/fisco/keys.js";
import { isAir } from "../../../protocols/fisco/release.js";
import { rsaSigner } from "../../../protocols/fisco/signer.js";
import type { FiscoGenesisSettings } from "../changes/genesis-record.js";
import { airGenesisFile } from "./air-files.js";
import { issueAll, type KeySources, keyFrom } from "./certificates/issue.js";
import { agencySubject, certificateId, trustedId } from "./certificates/planned.js";
import { iniText, nodeKeys } from "./ini.js";
import { invitationOf } from "./partners/plan.js";
import type { FiscoPlan, PlannedFiscoCertificate } from "./types.js";

/** Names by which planned files refer to content that exists only in the Pulumi state. */
export const fiscoMaterial = {
  /** A certificate with its CAs, as a node or an SDK reads it. Takes the certificate ID. */
  certificate: (id: string) => `fisco/${id}/certificate`,
  key: (id: string) => `fisco/${id}/key`,
  nodeId: (node: string) => `fisco/${node}/id`,
  genesis: "fisco/genesis",
  /** The CSR for the CA of an agency that joins a chain. */
  csr: "fisco/csr",
} as const;

/** Returns the certificate ID in a material name, or undefined if it is not a FISCO BCOS certificate. */
export function certificateIdIn(material: string): string | undefined {
  return /^fisco\/(.+)\/certificate$/.exec(material)?.[1];
}

/** Returns a certificate's name for stack outputs and expiry reports. */
export function certificateName(id: string): string {
  return `fisco ${id}`;
}

/** A certificate, private key or node ID that a file can contain. */
export interface PlannedMaterial {
  readonly name: string;
  readonly secret: boolean;
  /** The IDs of the keys that it is derived from. A preview can show that it is unchanged when other keys are added. */
  readonly keys: readonly string[];
  /** Pure: the same keys and start of validity produce the same text. */
  generate(keys: KeySources, notBefore: Date): string;
}

/** Lists a chain's material, except its genesis file. No file contains the key of a CA. */
export function planMaterial(
  plan: Pick<
    FiscoPlan,
    "version" | "crypto" | "agencies" | "certificates" | "nodes" | "validityDays" | "partners" | "invitation"
  >,
): PlannedMaterial[] {
  const invitation = invitationOf(plan);
  const byId = Map.groupBy(plan.certificates, ({ id }) => id);
  const withIssuers = (id: string): PlannedFiscoCertificate[] =>
    (byId.get(id) ?? []).flatMap((one) => (one.issuer === id ? [one] : [...withIssuers(one.issuer), one]));
  const trusted = new Set([certificateId.chain, ...plan.agencies.map(({ name }) => trustedId(plan, name))]);
  const ofCertificates = plan.certificates.flatMap(({ id, use }) => {
    // During a CA rotation, a file of trusted CAs has both roots.
    const ids = trusted.has(id) ? [id, certificateId.otherChain] : [id];
    const path = ids.flatMap(withIssuers);
    const part = (name: string, field: "bundle" | "key"): PlannedMaterial => ({
      name,
      secret: field === "key",
      keys: path.map((one) => one.id),
      generate(keys, notBefore) {
        const term: ValidityPeriod = { notBefore, validityDays: plan.validityDays };
        const issued = issueAll(path, keys, term);
        if (invitation && field === "bundle")
          return `${use === "authority" ? "" : issued.get(id)?.certificate}${invitation.certificate}${invitation.ca}`;
        return ids.map((one) => issued.get(one)?.[field] ?? "").join("");
      },
    });
    const certificate = part(fiscoMaterial.certificate(id), "bundle");
    return use === "authority" ? [certificate] : [certificate, part(fiscoMaterial.key(id), "key")];
  });
  const ofNodes = plan.nodes.flatMap(({ name }): PlannedMaterial[] => {
    const id = certificateId.node(name);
    const own: PlannedMaterial = {
      name: fiscoMaterial.nodeId(name),
      secret: false,
      keys: [id],
      generate: (keys) => nodeId(keyFrom(keys, id, curveOf(plan))),
    };
    // In 3.x, the consensus key has no certificate.
    const key = { ...own, name: fiscoMaterial.key(id), secret: true };
    return isAir(plan)
      ? [own, { ...key, generate: (keys) => keyPem(keyFrom(keys, id, curveOf(plan))) }]
      : [own];
  });
  return [...ofCertificates, ...ofNodes, ...exchangedMaterial(plan)];
}

/** Lists the material that one owner sends to another. */
function exchangedMaterial(plan: Parameters<typeof planMaterial>[0]): PlannedMaterial[] {
  // The chain's CA or, in a stack that joins a chain, the agency's.
  const [ca] = plan.certificates;
  if (!ca) return [];
  const part = (name: string, generate: PlannedMaterial["generate"]) => ({
    name,
    secret: false,
    keys: [ca.id],
    generate,
  });
  const issuer = ({ rsa }: KeySources) => ({ subject: ca.subject, key: rsaSigner(rsa[ca.id] ?? "") });
  if (plan.invitation)
    return [
      part(fiscoMaterial.csr, (keys) => signingRequest(ca.subject, issuer(keys).key)),
      part(fiscoMaterial.certificate(certificateId.chain), () => invitationOf(plan)?.ca ?? ""),
    ];
  return (plan.partners ?? []).map(({ name, request }) =>
    part(fiscoMaterial.certificate(certificateId.agency(name)), (keys, notBefore) =>
      issueCertificate({
        // The subject in a CSR is ignored, so that a partner cannot choose another agency's.
        subject: agencySubject(name),
        use: "authority",
        holder: { publicKey: requestedKey(request.csr).export({ type: "spki", format: "der" }) },
        issuer: issuer(keys),
        term: { notBefore, validityDays: plan.validityDays },
      }),
    ),
  );
}

/**
 * Renders the genesis file from the genesis record. It is identical on every node, including those added later.
 * @param timestampMs milliseconds since 1970, stored in the state; in 2.9, part of the genesis block's header
 */
export function genesisFile(record: FiscoGenesisSettings, timestampMs: number): string {
  // Before 2.9, the order of the IDs was part of the genesis data that nodes verify.
  const sealers = Object.values(record.nodes)
    .flatMap(({ id, weight = 1 }) => (weight > 0 ? [[id, weight] as const] : []))
    .sort();
  if (isAir(record)) return airGenesisFile(record, sealers);
  const { groupId, genesis } = record;
  return iniText({
    consensus: {
      consensus_type: "pbft",
      max_trans_num: genesis.maxTransactions,
      consensus_timeout: genesis.timeoutMs / 1000,
      epoch_sealer_num: sealers.length,
      epoch_block_num: 1000,
      ...nodeKeys(sealers.map(([id]) => id)),
    },
    state: { type: "storage" },
    tx: { gas_limit: genesis.gasLimit },
    group: { id: groupId, timestamp: timestampMs },
    evm: { enable_free_storage: false },
  });
}

/** Returns the weights by node ID in a genesis file. */
export function genesisSealers(file: string): Record<string, number> {
  const lines = file.matchAll(/^node\.\d+=([0-9a-f]{128})(?:: (\d+))?$/gm);
  return Object.fromEntries([...lines].map(([, id, weight = "1"]) => [id, Number(weight)]));
}
