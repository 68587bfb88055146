import type { SubjectName } from "../../../../protocols/fisco/certificate.js";
import { curveOf } from "../../../../protocols/fisco/keys.js";
import { isAir } from "../../../../protocols/fisco/release.js";
import type { Status } from "../../../../state/status.js";
import { caGenerations, caLabel } from "../../../changes/ca-rotation.js";
import { deployedChain } from "../../state.js";
import type { FiscoPlan, PlannedFiscoCertificate } from "../types.js";

/** IDs of a chain's certificates. Each also identifies the certificate's key. */
export const certificateId = {
  chain: "chain",
  /** During a CA rotation: the chain CA that is trusted, but issues no certificates. */
  otherChain: "other-chain",
  agency: (agency: string) => `agency/${agency}`,
  /** A node's consensus key. In 3.x, it has no certificate. */
  node: (node: string) => `node/${node}`,
  /** 3.x: a node's certificate for P2P and RPC. */
  tls: (node: string) => `tls/${node}`,
  /** 3.x: the key of the admin account, which has no certificate. */
  admin: "admin",
  /** The RSA CA of an agency's SDK channel. */
  channelAuthority: (agency: string) => `channel/${agency}`,
  /** A node's certificate on its RSA channel. */
  channelNode: (node: string) => `channel-node/${node}`,
  sdk: (agency: string) => `sdk/${agency}`,
  /** SM: the encryption certificate that goes with a node's or an SDK's signing certificate. */
  encryption: (signing: string) => `en${signing}`,
} as const;

/** Checks whether a CA rotation replaces a key. Node IDs and the admin account stay. */
export const isTlsKey = (id: string) => id !== certificateId.admin && !id.startsWith(certificateId.node(""));

/** Returns the certificate whose file has all CAs that an agency's 3.x nodes and SDKs trust. */
export function trustedId({ crypto }: Pick<FiscoPlan, "crypto">, agency: string): string {
  // An SM node reads only the first certificate of its own file, and takes the CA that it presents from the trusted ones.
  return crypto === "sm" ? certificateId.agency(agency) : certificateId.chain;
}

/** Returns the name by which `certs` knows the holder of a 3.x node's or SDK's key. Undefined for any other key. */
export function holderOf(id: string): string | undefined {
  const [, kind, name] = /^(?:en)?(node|tls|sdk)\/(.+)$/.exec(id) ?? [];
  return kind === "sdk" ? `sdk@${name}` : name;
}

/**
 * Lists all certificates of a chain, each CA before the certificates that it signs. In 2.9, each agency trusts only its own
 * RSA channel CA, so an SDK can connect only to its own agency's nodes.
 */
export function planCertificates(
  chain: Pick<FiscoPlan, "version" | "crypto" | "agencies" | "sdkCertificate" | "caRotation" | "invitation">,
): PlannedFiscoCertificate[] {
  const { agencies, sdkCertificate } = chain;
  if (isAir(chain)) return planAirCertificates(chain);
  return [
    planCa(certificateId.chain, "secp256k1", subjectName("chain", "chain"), certificateId.chain),
    ...agencies.flatMap(({ name, nodes }) => {
      const agency = certificateId.agency(name);
      return [
        planCa(agency, "secp256k1", subjectName(name, "agency"), certificateId.chain),
        ...nodes.map((node) =>
          planLeaf(certificateId.node(node), "secp256k1", subjectName(node, "node"), agency),
        ),
        ...(sdkCertificate === "ec"
          ? [planLeaf(certificateId.sdk(name), "secp256k1", subjectName("sdk", "sdk"), agency)]
          : planChannelCertificates(name, nodes)),
      ];
    }),
  ];
}

/**
 * In 3.x, all certificates are RSA or SM2. Each agency has an intermediate CA for its nodes and its SDK. A stack that joins a
 * chain has no chain CA. Its agency's CA is planned as self-signed, and the invitation replaces that certificate.
 */
function planAirCertificates({
  crypto,
  agencies,
  caRotation,
  invitation,
}: Pick<FiscoPlan, "crypto" | "agencies" | "caRotation" | "invitation">): PlannedFiscoCertificate[] {
  const key = crypto === "sm" ? "sm2" : "rsa-2048";
  const { issuing, other } = caGenerations(caRotation);
  const root = (id: string, generation: number) =>
    planCa(id, key, subjectName(caLabel("chain", generation), "chain"), id);
  return [
    ...(invitation ? [] : [root(certificateId.chain, issuing)]),
    ...(other === undefined ? [] : [root(certificateId.otherChain, other)]),
    ...agencies.flatMap(({ name, nodes }): PlannedFiscoCertificate[] => {
      const issuer = certificateId.agency(name);
      const leaves = (id: string, subject: SubjectName): PlannedFiscoCertificate[] =>
        crypto === "sm"
          ? [
              { id, key, subject, use: "signing", issuer },
              { id: certificateId.encryption(id), key, subject, use: "encryption", issuer },
            ]
          : [{ id, key, subject, use: "node", issuer }];
      return [
        planCa(issuer, key, agencySubject(caLabel(name, issuing)), invitation ? issuer : certificateId.chain),
        ...nodes.flatMap((node) => leaves(certificateId.tls(node), subjectName(node, "node"))),
        ...leaves(certificateId.sdk(name), subjectName("sdk", "sdk")),
      ];
    }),
  ];
}

/** A key in the Pulumi state. */
export interface PlannedKey extends Pick<PlannedFiscoCertificate, "id" | "key"> {
  /** Whether a running chain cannot do without it. The keys of TLS connections and SDKs can be generated again. */
  readonly permanent: boolean;
}

/** Lists a chain's keys. */
export function planKeys(
  chain: Pick<FiscoPlan, "version" | "crypto" | "agencies" | "certificates" | "invitation">,
): PlannedKey[] {
  const nodes = chain.agencies.flatMap((agency) => agency.nodes.map(certificateId.node));
  const agencies = chain.agencies
    .filter((one) => one.nodes.length > 0)
    .map(({ name }) => certificateId.agency(name));
  const permanent = [certificateId.chain, certificateId.admin, ...agencies, ...nodes];
  const uncertified = isAir(chain) ? [...(chain.invitation ? [] : [certificateId.admin]), ...nodes] : [];
  return [...chain.certificates, ...uncertified.map((id) => ({ id, key: curveOf(chain) }))].map(
    ({ id, key }) => ({ id, key, permanent: permanent.includes(id) }),
  );
}

/**
 * Lists a chain's keys after an update with their resource names: the `planned` ones, and the `stored` ones of removed
 * nodes and agencies. `current` maps a key's ID to that of its latest generation.
 * @param name the prefix of the resource names
 */
export function keyResources(name: string, plan: FiscoPlan, status: Status) {
  const { issuing, other } = caGenerations(plan.caRotation);
  const stored = deployedChain(status).keys.flatMap(({ resource, key, hex }) => {
    const [, generation = 1, kind, owner = ""] =
      new RegExp(`^${name}-(?:(\\d+)-)?(node|agency)-(.+)$`).exec(resource) ?? [];
    return kind && (kind === "node" || Number(generation) === issuing)
      ? [{ id: `${kind}/${owner}`, key, permanent: true, owner, hex }]
      : [];
  });
  // A rotated key is another resource, whose name ends in its generation.
  const current = (id: string) => {
    const generation = plan.rotatedKeys?.[holderOf(id) ?? ""];
    return generation === undefined ? id : `${id}@${generation}`;
  };
  const planned = planKeys(plan).map((key) => ({ ...key, id: current(key.id) }));
  const keys = new Map<string, PlannedKey>([...stored, ...planned].map((key) => [key.id, key]));
  const resourceOf = ({ id }: PlannedKey) => {
    const [generation, own] = id === certificateId.otherChain ? [other, certificateId.chain] : [issuing, id];
    const prefix = isTlsKey(id) && generation !== 1 ? `${name}-${generation}` : name;
    return `${prefix}-${own.replaceAll("/", "-")}`;
  };
  return {
    all: [...keys.values()].map((one) => ({ ...one, resource: resourceOf(one) })),
    stored,
    planned,
    current,
  };
}

function planChannelCertificates(agency: string, nodes: readonly string[]): PlannedFiscoCertificate[] {
  const issuer = certificateId.channelAuthority(agency);
  // Nodes and SDKs have the same name on the RSA channel.
  const subject = subjectName("FISCO-BCOS", "agency");
  return [
    planCa(issuer, "rsa-2048", subjectName(agency, "chain"), issuer),
    ...nodes.map((node) => planLeaf(certificateId.channelNode(node), "rsa-2048", subject, issuer)),
    planLeaf(certificateId.sdk(agency), "rsa-2048", subject, issuer),
  ];
}

type Kind = PlannedFiscoCertificate["key"];

function planCa(id: string, key: Kind, subject: SubjectName, issuer: string): PlannedFiscoCertificate {
  return { id, key, subject, use: "authority", issuer };
}

function planLeaf(id: string, key: Kind, subject: SubjectName, issuer: string): PlannedFiscoCertificate {
  return { id, key, subject, use: key === "secp256k1" ? "node" : "channel", issuer };
}

/** Returns the subject of an agency's CA. */
export function agencySubject(name: string): SubjectName {
  return subjectName(name, "agency");
}

/** Returns a subject as the gen_… functions in FISCO-BCOS tools/build_chain.sh write it. */
function subjectName(commonName: string, organizationalUnit: string): SubjectName {
  return { commonName, organization: "fisco-bcos", organizationalUnit };
}
