/** Reads the keys, certificates and revocations of a Fabric network from a state. */

import { z } from "zod";
import { fingerprintOf } from "../../../protocols/formats/certificate-summary.js";
import type { Identity } from "../../../state/deployment.js";
import { keyResourceOf } from "../../../state/keys.js";
import { readActions, readStash, readStashes } from "../../../state/read.js";
import type { State, StateResource } from "../../../state/resources.js";
import type { Status } from "../../../state/status.js";
import type { CaDatabase, IdentityKey, Issued, KeyRecord } from "../changes/pki/issued.js";
import { caDatabaseName, keyRecordSuffixes } from "../changes/pki/issued.js";
import type { PlannedOrganization } from "../plan/types.js";
import type { CertificateSpec, ConfigureChannelSpec, KeyProposal, SignatureSpec } from "./specs.js";

/** Matches the keys and certificates of users, of nodes' identities, of TLS, and of CAs. */
const pkiResourceName =
  /^(?:(.+@.+)|(.+)-identity|(.+-(?:tls|operator))|(.+-(?:tls|admin)?ca(?:-\d+)?))-(cert|key)(?:-(\d+))?$/;

/** By public key, PEM. Parsing a key is slow, and a command may read several states with the same keys. */
const fingerprints = new Map<string, string>();

function cachedFingerprint(publicKey: string): string {
  const fingerprint = fingerprints.get(publicKey) ?? fingerprintOf(publicKey);
  fingerprints.set(publicKey, fingerprint);
  return fingerprint;
}

const strings = z.array(z.string());
const caDatabase = z.object({
  certificates: strings,
  revoked: z.array(z.object({ key: z.string(), serials: strings })),
});

/** Returns the CA database, with the certificates that it lacks after an interrupted run. @throws StatusError */
export const issuedIn = (status: Status): Issued => status.part(readIssued);

function readIssued(state: State): Issued {
  const recorded = readStash<CaDatabase>(state, caDatabaseName, caDatabase);
  const { identityCertificates, ...keys } = readKeys(state);
  const generations = (record: KeyRecord) => readStashes<number>(state, keyRecordSuffixes[record], z.int());
  const configs = readActions<Pick<ConfigureChannelSpec, "orderers">>(
    state,
    "fabric:ChannelConfig",
    z.object({}),
  );
  return {
    ...recorded,
    ...keys,
    ...readPublished(state),
    certificates: [...new Set([...(recorded?.certificates ?? []), ...identityCertificates])].sort(),
    revoked: recorded?.revoked ?? [],
    knownKeys: generations("known"),
    deployedKeys: generations("deployed"),
    orderers: configs.flatMap(({ spec }) => spec.orderers.map(({ name }) => name)),
  };
}

/** Checks whether a resource is a key, request or certificate of one of the stack's CAs. */
const isOfCa = ({ urn }: StateResource) => /consortium:pki:Authority\$(tls|consortium:signer):/.test(urn);

function readKeys(state: State) {
  const found = {
    keys: [] as IdentityKey[],
    tlsKeys: [] as IdentityKey[],
    caKeys: [] as IdentityKey[],
    identityCertificates: [] as string[],
    otherCertificates: [] as string[],
  };
  for (const resource of state.filter(isOfCa)) {
    const { name = "", certificate, publicKey, isExternal } = keyResourceOf(resource) ?? {};
    const [, user, node, tls, ca, kind, generation = 1] = pkiResourceName.exec(name) ?? [];
    const signer = user ?? node;
    if (signer === undefined && !resource.urn.includes("consortium:fabric:Organization$")) continue;
    if (kind === "cert" && certificate)
      found[signer ? "identityCertificates" : "otherCertificates"].push(certificate);
    if (kind === "key" && publicKey)
      found[signer ? "keys" : tls ? "tlsKeys" : "caKeys"].push({
        identity: signer ?? ca ?? tls?.replace(/-tls$/, "") ?? "",
        resource: name,
        generation: Number(generation),
        fingerprint: cachedFingerprint(publicKey),
        ...(isExternal && { isExternal }),
      });
  }
  return found;
}

/** Reads what has reached every node and channel. */
function readPublished(state: State) {
  type Spec = Pick<CaDatabase, "caRotations"> & {
    readonly serials: readonly string[];
    readonly organizations?: readonly Pick<PlannedOrganization, "clientCas">[];
  };
  const [published] = readActions<Spec>(state, "fabric:Revocations", z.object({ serials: strings }));
  const { caRotations = {}, serials = [], organizations = [] } = published?.spec ?? {};
  return {
    appliedRotations: caRotations,
    enforced: serials,
    publishedClientCrls: organizations.flatMap(({ clientCas }) => clientCas?.crls ?? []),
  };
}

/** Returns the certificates of the stack's CAs and those that they have issued, PEM. */
export const certificatesInUse = (status: Status): string[] => status.part(readCertificates);

const readCertificates = (state: State) =>
  state.filter(isOfCa).flatMap((one) => keyResourceOf(one)?.certificate ?? []);

/** Returns the organisations that have a CA. */
export const storedOrganizations = (status: Status): Identity[] => status.part(readOrganizations);

function readOrganizations(state: State): Identity[] {
  // During a CA rotation, an organisation has two.
  const found = state.flatMap(({ urn, outputs }) => {
    const name = /:Organization\$.*:SelfSignedCert::(.+)-tlsca(?:-\d+)?-cert$/.exec(urn)?.[1];
    const traits = [`domain ${Object(outputs?.subject).organization}`];
    return name === undefined ? [] : [{ id: `organisation ${name}`, fixed: {}, traits }];
  });
  return [...new Map(found.map((one) => [one.id, one])).values()];
}

/** Returns what signers have signed, and the last proposal of a consenter's key. @throws StatusError */
export const storedSignatures = (status: Status) => status.part(readSignatures);

function readSignatures(state: State) {
  const signed = z.object({ key: z.object({ name: z.string() }) });
  const proposal = z.object({ name: z.string(), certificate: z.string() });
  return {
    certificates: readActions<CertificateSpec, { readonly certPem: string }>(
      state,
      "signer:Certificate",
      signed,
    ),
    documents: readActions<SignatureSpec, { readonly signature: string }>(state, "signer:Signature", signed),
    proposal: readActions<z.infer<typeof proposal>, KeyProposal>(state, "fabric:KeyProposal", proposal).find(
      ({ isForgotten }) => !isForgotten,
    ),
  };
}
