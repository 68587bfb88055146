/** Publishes revocations from a plan and a decrypted state. `certs publish`, updates, recoveries and starts all call it. */

import type { Revocation } from "../../config/fabric/certificates.js";
import type { SigningIdentity } from "../../protocols/fabric/blocks/index.js";
import type { PublicOrganization } from "../../protocols/fabric/blocks/msp.js";
import { keyFingerprint } from "../../protocols/fabric/blocks/policy/identity.js";
import { signWithKey } from "../../protocols/fabric/pki/certificate.js";
import { crlOf } from "../../protocols/fabric/pki/crl.js";
import { summarize } from "../../protocols/formats/certificate-summary.js";
import { scaled } from "../../runtime/limits.js";
import type { Status } from "../../state/status.js";
import { formerChannels, recordedGenesisHash } from "../../topology/fabric/changes/history/known-channels.js";
import { withRecordedCrls } from "../../topology/fabric/changes/pki/client-cas.js";
import { fabricCaRevocationsOf, storedClientCa } from "../../topology/fabric/changes/pki/fabric-ca.js";
import { domainOf } from "../../topology/fabric/changes/pki/issued.js";
import { signingRevocations, unpublishedIn } from "../../topology/fabric/changes/pki/publication.js";
import { mergeRevocations, withLocalMsps } from "../../topology/fabric/changes/pki/revocation.js";
import { organizationsOf } from "../../topology/fabric/changes/pki/rotation.js";
import {
  holdersText,
  type RevokedCertificate,
  revokedCertificates,
  revokedIn,
  toRevalidate,
} from "../../topology/fabric/changes/pki/trust.js";
import { ordererQuorum } from "../../topology/fabric/plan/ordering/orderer.js";
import type { FabricPlan, PlannedOrganization, PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { issuedIn, storedSignatures } from "../../topology/fabric/state/pki.js";
import { type StoredCa, storedAdmins, storedCas } from "../../topology/fabric/state/signing-keys.js";
import { channelBeingDeleted } from "../../topology/fabric/state/status.js";
import { watchedQuorum } from "../gates/member.js";
import { replicaLocation } from "../records/journal.js";
import { actions } from "../registry.js";
import type { MissingCrlsSecrets } from "./channel/missing-crls.js";
import { ledgerVolumes } from "./ledger/ledger-volumes.js";
import { ordererConnections } from "./orderer-connections.js";
import { allRelays } from "./relays.js";
import { signExternally } from "./signer.js";

/** A channel that cannot order delays the caller by this long. */
const firstAttemptSeconds = 45;

/** The same for revocations that it has had before. The caller may be the repair of that channel. */
const recheckSeconds = scaled(15);

export interface PublishOptions {
  /** The admins that sign. Default: those in the state. */
  readonly admins?: readonly SigningIdentity[];
  /** The names of the channels, or `own` for those of the stack's orderers. Default: all that the state knows. */
  readonly channels?: readonly string[] | "own";
  /** The hash of block 0 of each channel that the state does not know yet. */
  readonly created?: Readonly<Record<string, string>>;
  /** Set if the channels have just started, and may need the full time also for earlier revocations. */
  readonly isUrgent?: boolean;
  /** The IDs of the risks that the operator has accepted. Default: none. */
  readonly risks?: readonly string[];
}

/** What the publisher has done. */
export interface RevocationReport {
  /** A line for each channel that has got revocations. */
  readonly published: readonly string[];
  /** The keys that stay valid, because they are in use. */
  readonly left: readonly { readonly identity: string; readonly until: string }[];
  /** The channels that may still accept a revoked key. */
  readonly failures: readonly {
    readonly channel: string;
    /** The certificates that it accepts, if it could be read. */
    readonly accepted?: readonly RevokedCertificate[] | undefined;
    readonly text: string;
  }[];
}

/** Returns the certificates that the deployed channels must reject, by the state and by the plan's entries. */
export function revokedAfter(plan: PlanWithFabric, status: Status): RevokedCertificate[] {
  const { fabric } = plan.networks;
  return Object.keys(genesisHashesOf(plan, status)).length > 0
    ? revokedIn(fabric, status, fabric.revoked)
    : [];
}

/**
 * Adds CRLs to each channel that accepts a revoked key and can order, whatever else is down. The key of a running node or
 * of a signing admin stays valid until its holder has the next one. A channel's failure is reported, not thrown.
 * @param status with decrypted secrets
 */
export async function publishRevocations(
  plan: PlanWithFabric,
  status: Status,
  options: PublishOptions = {},
): Promise<RevocationReport> {
  const issued = issuedIn(status);
  const entries = mergeRevocations(
    [...issued.revoked, ...plan.networks.fabric.revoked],
    issued.certificates.map(summarize),
  );
  const fabric = withRecordedCrls({ ...plan.networks.fabric, revoked: entries }, issued);
  const { admins = storedAdmins(fabric, status) } = options;
  const pending = unpublishedIn(fabric, issued);
  const nodes = await nodesInUse(withLocalMsps(plan, fabric), pending);
  const ofNodes = pending.filter(({ identity }) => nodes.includes(identity));
  const ofAdmins = signingRevocations(pending, admins);
  const listed = entries.filter((one) => !ofNodes.includes(one) && !ofAdmins.includes(one));
  const left = [
    ...ofNodes.map(({ identity }) => ({ identity, until: "that node is stopped or has its next key" })),
    ...ofAdmins.map(({ identity }) => ({
      identity,
      until: "pulumi up has created its next key, which signs",
    })),
  ];
  const signing = { ...fabric, revoked: listed };
  return { left, ...(await publishEntries(plan, signing, status, { ...options, admins })) };
}

/** @param fabric with the entries to publish */
async function publishEntries(
  plan: PlanWithFabric,
  fabric: FabricPlan,
  status: Status,
  {
    admins,
    channels,
    created,
    isUrgent,
    risks = [],
  }: PublishOptions & Required<Pick<PublishOptions, "admins">>,
): Promise<Omit<RevocationReport, "left">> {
  const revoked = revokedCertificates(fabric, issuedIn(status), fabric.revoked);
  if (revoked.length === 0) return { published: [], failures: [] };
  const deadlineSeconds =
    isUrgent || revoked.some((one) => !one.wasEnforced) ? firstAttemptSeconds : recheckSeconds;
  const access = accessTo(plan, status);
  const names = Array.isArray(channels)
    ? channels
    : Object.keys(access.genesisHashes).filter(
        (name) => channels !== "own" || !Object.hasOwn(access.relays, name),
      );
  const spec = {
    ...access,
    genesisHashes: { ...access.genesisHashes, ...created },
    channels: names,
    revoked,
    deadlineSeconds,
    records: { ...replicaLocation(plan), network: status.networkId ?? "" },
    volumes: { ...ledgerVolumes(plan), risks },
    toRevalidate: toRevalidate(revoked, plan.services),
  };
  const secrets = { ...signersOf(plan, admins), crlsOf: crlSigner(fabric, status) };
  const results = await (await actions["publish-missing-crls"]()).run(spec, secrets);
  return {
    published: results.flatMap(({ channel, published }) =>
      published.length > 0 ? `${channel} has the revocations of ${holdersText(published)}` : [],
    ),
    failures: results.flatMap(({ channel, error, ...result }) => {
      if (error === undefined) return [];
      const accepted = result.accepted.length > 0 ? result.accepted : undefined;
      const state = accepted ? "is not in force" : "cannot be confirmed";
      const text = `the revocation of ${holdersText(accepted ?? revoked)} ${state} in ${channel}: ${error}`;
      return { channel, accepted, text };
    }),
  };
}

/** Returns the holders of these entries whose node needs such a key now. */
async function nodesInUse(plan: PlanWithFabric, pending: readonly Revocation[]): Promise<string[]> {
  const quorums = plan.quorums
    .filter(({ members }) => members.some(({ name }) => pending.some(({ identity }) => identity === name)))
    .map((one) => watchedQuorum(plan, one));
  return quorums.length > 0 ? (await actions["nodes-in-use"]()).run({ quorums }) : [];
}

/** Returns the hash of block 0 of each deployed channel, including those that the plan no longer has. */
function genesisHashesOf(plan: PlanWithFabric, status: Status): Record<string, string | undefined> {
  const names = [
    ...plan.networks.fabric.channels.map(({ name }) => name),
    ...Object.keys(formerChannels(plan, status)),
  ];
  const hashes = names.map((name) => [name, recordedGenesisHash(status, name)] as const);
  return Object.fromEntries(hashes.filter(([name, hash]) => hash && name !== channelBeingDeleted(status)));
}

/** Returns the nodes through which the channels are reached. */
function accessTo(plan: PlanWithFabric, status: Status) {
  const members = organizationsOf(plan.networks.fabric)
    .map((planned) => {
      const tlsCaBundle = storedCas("tlsca", planned, status)
        .flatMap(({ chain }) => chain)
        .join("");
      return { planned, pki: { mspId: planned.mspId, tlsCaBundle } };
    })
    .filter(({ pki }) => pki.tlsCaBundle !== "");
  const orderers = plan.quorums
    .filter(({ name }) => name === ordererQuorum)
    .flatMap((quorum) =>
      members.flatMap(({ planned, pki }) =>
        ordererConnections(quorum, plan, pki.tlsCaBundle).filter(({ name }) =>
          planned.orderers.includes(name),
        ),
      ),
    );
  const relays = allRelays(plan, members, formerChannels(plan, status)) ?? {};
  return { orderers, relays, genesisHashes: genesisHashesOf(plan, status) };
}

/** The admin of an organisation with orderers reads and submits. @throws Error if the state has no admin's key */
function signersOf({ stack, networks: { fabric } }: PlanWithFabric, admins: readonly SigningIdentity[]) {
  const ordering = fabric.ordering.organizations.map(({ mspId }) => mspId);
  const sender = admins.find(({ mspId }) => ordering.includes(mspId)) ?? admins[0];
  if (!sender)
    throw new Error("the state has no admin's key. Check the passphrase or the access to the key service");
  return {
    stack,
    sender,
    admins,
    clients: {},
    ...(fabric.trustedBlocks && { trustedBlocks: fabric.trustedBlocks }),
  };
}

/** Returns a function that signs an organisation's CRLs, once for all channels. */
function crlSigner(fabric: FabricPlan, status: Status): MissingCrlsSecrets["crlsOf"] {
  const signed = new Map<string, Promise<PublicOrganization>>();
  const sign = async (organization: PlannedOrganization): Promise<PublicOrganization> => {
    const { mspId, domain, clientCas } = organization;
    const cas = storedCas("ca", organization, status);
    const [tlsCa] = storedCas("tlsca", organization, status);
    const own = fabric.revoked.filter(({ identity }) => domainOf(identity) === domain);
    const crls = await Promise.all((own.length > 0 ? cas : []).map((ca) => signCrl(ca, own, status)));
    return {
      mspId,
      caCertificate: cas[0]?.chain.join("") ?? "",
      tlsCaCertificate: tlsCa?.chain[0] ?? "",
      crls: [...crls.flat(), ...(clientCas?.crls ?? [])],
    };
  };
  return async (mspId, accepted) => {
    const organization = organizationsOf(fabric).find((one) => one.mspId === mspId);
    if (!organization) throw new Error(`the plan has no organisation ${mspId}`);
    const { crls = [], ...cas } = await signed.getOrInsertComputed(mspId, () => sign(organization));
    return { ...cas, crls: [...crls, ...fabricCaCrl(organization.name, accepted, fabric, status)] };
  };
}

/**
 * Signs a CRL of an organisation's Fabric CA with only the entries that a channel lacks. A channel keeps every CRL, so
 * complete ones would make its configuration grow with the square of the revocations.
 */
function fabricCaCrl(
  organization: string,
  accepted: readonly RevokedCertificate[],
  fabric: FabricPlan,
  status: Status,
): string[] {
  const { certificate, key } = storedClientCa(organization, status) ?? {};
  if (!certificate || !key) return [];
  const lacking = new Set(accepted.map(({ serial }) => serial));
  const entries = fabricCaRevocationsOf(fabric, issuedIn(status))
    .filter(({ ca }) => ca === keyFingerprint(certificate))
    .map(({ serials, date }) => ({ date, serials: serials.filter((serial) => lacking.has(serial)) }))
    .filter(({ serials }) => serials.length > 0);
  return entries.length > 0 ? [signWithKey(crlOf(certificate, entries), key)] : [];
}

/** Reuses a signer's stored signature, because a rotation may be replacing a key that the signer has lost. */
async function signCrl(
  { chain: [certificate], key }: StoredCa,
  entries: readonly Revocation[],
  status: Status,
): Promise<string[]> {
  if (key === undefined) return [];
  const crl = crlOf(certificate, entries);
  if (typeof key === "string") return [signWithKey(crl, key)];
  const content = Buffer.from(crl.content).toString("base64");
  const stored = storedSignatures(status).documents.find(
    ({ spec }) => spec.content === content && spec.issuer === certificate,
  );
  const signature = stored
    ? Buffer.from(stored.result.signature, "base64")
    : await signExternally(key, certificate, crl.content);
  return [crl.withSignature(signature)];
}
