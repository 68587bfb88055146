/** Compares what a channel's configuration trusts with what the stack has enforced. A record says only what was done. */

import type { common } from "@hyperledger/fabric-protos";
import { type Revocation, revocation } from "../../../../config/fabric/certificates.js";
import { certificateLists, mspsOf } from "../../../../protocols/fabric/blocks/msp.js";
import {
  keyFingerprint,
  revokedSerials,
  serialsInCrl,
} from "../../../../protocols/fabric/blocks/policy/identity.js";
import { parseCertificate } from "../../../../protocols/fabric/blocks/policy/x509.js";
import { settingsOf, withoutImplied } from "../../../../protocols/fabric/blocks/settings.js";
import { signersOf } from "../../../../protocols/fabric/blocks/signers.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import { fabricCaName } from "../../plan/organizations.js";
import type { FabricPlan } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import { deployedFabric } from "../../state/status.js";
import { managedSettings } from "../managed.js";
import { clientCasOf, withRecordedCrls } from "./client-cas.js";
import { fabricCaRevocationsOf } from "./fabric-ca.js";
import { domainOf, type Issued, isClient, pendingRevocations } from "./issued.js";
import { mergeRevocations } from "./revocation.js";
import { organizationsOf } from "./rotation.js";

/** A certificate that every channel with its CA must reject. */
export interface RevokedCertificate {
  /** Its holder. For a client CA, the name of that CA. */
  readonly identity: string;
  readonly mspId: string;
  /** Hexadecimal, without leading zeros. */
  readonly serial: string;
  /** The {@link keyFingerprint} of each CA that may have issued it. Empty if they are unknown, as without the state. */
  readonly cas: readonly string[];
  /** Whether an update has brought its revocation to every node and channel. */
  readonly wasEnforced: boolean;
}

/** Returns the valid entries of `fabric.revoked`, whatever else is wrong with the settings. */
export function writtenRevocations(raw: Readonly<Record<string, unknown>>): Revocation[] {
  const { revoked } = Object(raw.fabric);
  return (Array.isArray(revoked) ? revoked : []).flatMap((entry) => revocation.safeParse(entry).data ?? []);
}

/** Returns the holders of the keys whose revocation no update has completed. */
export function unenforcedIdentities(written: readonly Revocation[], issued: Issued): string[] {
  const pending = pendingRevocations({ ...issued, revoked: [...issued.revoked, ...written] });
  return [...new Set(pending.map(({ identity }) => identity))];
}

/** Names the holders of a client CA's certificates. */
export const clientsOf = (ca: string) => `clients of ${summarize(ca).name}`;

const withoutLeadingZeros = (serial: string) => serial.replace(/^0+(?=.)/, "");

/** Returns the certificates that the entries of the stack's CAs and the CRLs of client CAs revoke. */
export function revokedCertificates(
  fabric: FabricPlan,
  issued: Issued,
  entries: readonly Revocation[],
): RevokedCertificate[] {
  const leaves = entries.length > 0 ? issued.certificates.map(summarize) : [];
  const known = [...issued.otherCertificates, ...Object.values(issued.intermediateCas ?? {}).flat()];
  const cas = entries.length > 0 ? [...known.map(summarize), ...(issued.retired ?? [])] : [];
  const merged = mergeRevocations(entries, leaves);
  return organizationsOf(withRecordedCrls(fabric, issued)).flatMap((organization) => {
    const { mspId, domain, clientCas } = organization;
    const ofOwnCas = merged
      .filter(({ identity }) => domainOf(identity) === domain)
      .flatMap(({ identity, serials }) =>
        serials.map((serial) => {
          const issuer = leaves.find((one) => one.serial === serial)?.issuer;
          const issuers = cas.filter(({ name }) => (issuer ? name === issuer : domainOf(name) === domain));
          const keys = issuers.map(({ key }) => key.slice("sha256:".length).slice(0, 32));
          return { identity, mspId, serial, cas: keys, wasEnforced: issued.enforced.includes(serial) };
        }),
      );
    const ofClientCas = clientCasOf(organization).flatMap((ca) => {
      const listedIn = (crls: readonly string[] = []) =>
        new Set(crls.flatMap((crl) => serialsInCrl(crl, ca)));
      const published = listedIn(issued.publishedClientCrls);
      const common = { identity: clientsOf(ca), mspId, cas: [keyFingerprint(ca)] };
      return [...listedIn(clientCas?.crls)].map((serial) => ({
        ...common,
        serial: withoutLeadingZeros(serial),
        wasEnforced: published.has(serial),
      }));
    });
    const ofFabricCa = fabricCaRevocationsOf(fabric, issued)
      .filter((one) => one.organization === organization.name)
      .flatMap(({ ca, serials, isPending }) =>
        serials.map((serial) => ({
          identity: `clients of ${fabricCaName}.${domain}`,
          mspId,
          serial,
          cas: [ca],
          wasEnforced: !isPending,
        })),
      );
    return [...ofOwnCas, ...ofClientCas, ...ofFabricCa];
  });
}

/**
 * Returns the MSP IDs of the users and removed nodes whose revocation no update has completed. Peers may still have such a
 * key as a member of a channel's gossip, which accepts every role.
 */
export function toRevalidate(
  revoked: readonly RevokedCertificate[],
  services: readonly { readonly name: string }[],
): string[] {
  // The name of an admin has an @, and that of a client CA has spaces.
  const isRemovedNode = (identity: string) =>
    !/[@ ]/.test(identity) && services.every(({ name }) => name !== identity);
  const pending = revoked.filter(
    ({ identity, wasEnforced }) => !wasEnforced && (isClient(identity) || isRemovedNode(identity)),
  );
  return [...new Set(pending.map(({ mspId }) => mspId))];
}

/** Returns those that a channel accepts: it trusts their CA, and its CRLs lack them. */
export function notInForce(
  revoked: readonly RevokedCertificate[],
  root: common.ConfigGroup,
): RevokedCertificate[] {
  if (revoked.length === 0) return [];
  return [...mspsOf(root)].flatMap(([mspId, config]) => {
    const own = revoked.filter((one) => one.mspId === mspId);
    if (own.length === 0) return [];
    const { RootCAs, IntermediateCAs } = certificateLists(config);
    const trusted = [...RootCAs, ...IntermediateCAs].map(keyFingerprint);
    const listed = new Set(revokedSerials(config).map(withoutLeadingZeros));
    return own.filter(
      ({ serial, cas }) =>
        !listed.has(serial) && (cas.length === 0 || cas.some((ca) => trusted.includes(ca))),
    );
  });
}

/** Returns those that a channel's CRLs list. */
export function inForce(
  revoked: readonly RevokedCertificate[],
  root: common.ConfigGroup,
): RevokedCertificate[] {
  const listed = new Set([...mspsOf(root).values()].flatMap(revokedSerials).map(withoutLeadingZeros));
  return revoked.filter(({ serial }) => listed.has(serial));
}

/** Returns those whose keys have signed a transaction. A certificate that only Go can read counts as any of its MSP's. */
export function revokedSigners(
  revoked: readonly RevokedCertificate[],
  transaction: Uint8Array,
): RevokedCertificate[] {
  return signersOf(transaction).flatMap((signer) => {
    const own = revoked.filter(({ mspId }) => mspId === signer.getMspid());
    const certificate = own.length > 0 ? parseCertificate(signer.getIdBytes_asU8()) : undefined;
    if (!certificate) return own;
    return own.filter(({ serial }) => serial === withoutLeadingZeros(certificate.serialNumber.toLowerCase()));
  });
}

/** Lists the holders of certificates, each once. */
export const holdersText = (revoked: readonly RevokedCertificate[]) =>
  [...new Set(revoked.map(({ identity }) => identity))].join(", ");

/**
 * Compares a channel's CAs and members with those of its last completed update. Settings that a later update is changing,
 * or that wait for other owners, are skipped. What others have added, and the stack never had, is left to `drift`.
 * @returns a description of each that the stack has removed, and of each of its own that is missing
 */
export function trustChanges(
  channel: string,
  status: Status,
  root: common.ConfigGroup,
): Readonly<Record<"returned" | "missing", string[]>> {
  const { configs, managed } = deployedFabric(status);
  const config = configs.findLast(({ spec }) => spec.channel === channel);
  if (!config) return { returned: [], missing: [] };
  const { desired, kind } = config.spec;
  const { revisions: applied = {} } = config.result;
  const started = managed.find(({ name }) => name === `${channel}-managed`)?.result.revisions ?? applied;
  const expected = managedSettings(desired, kind);
  const found = settingsOf(root);
  const all = { ...found, ...expected };
  const differing = Object.keys(applied).filter(
    (name) =>
      applied[name] === started[name] &&
      name in found !== name in expected &&
      (all[name] === "member" || /^MSP\/[^/]+\/\w+CAs\//.test(name)),
  );
  const isPartner = (name: string) => desired.partners?.some(({ mspId }) => name.endsWith(`/${mspId}`));
  const names = withoutImplied(differing, all);
  const describe = (name: string) =>
    all[name] === "member" ? `the member ${name.split("/").at(-1)}` : `the CA ${all[name]}`;
  return {
    returned: [...new Set(names.filter((name) => name in found).map(describe))],
    missing: [...new Set(names.filter((name) => name in expected && !isPartner(name)).map(describe))],
  };
}

/** Returns the revoked certificates of a state, and of entries that no update has recorded yet. */
export function revokedIn(fabric: FabricPlan, status: Status, written: readonly Revocation[] = []) {
  const issued = issuedIn(status);
  return revokedCertificates(fabric, issued, [...issued.revoked, ...written]);
}
