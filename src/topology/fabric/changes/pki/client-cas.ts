import { X509Certificate } from "node:crypto";
import { type ClientCas, serialsInCrl } from "../../../../protocols/fabric/blocks/index.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Rule } from "../../../rules/rule.js";
import type { FabricPlan, PlannedOrganization } from "../../plan/types.js";
import type { CaDatabase } from "./issued.js";

/** Returns the certificates of an organisation's client CAs, PEM. */
export function clientCasOf({ clientCas }: { readonly clientCas?: ClientCas | undefined }): string[] {
  return [...(clientCas?.roots ?? []), ...(clientCas?.intermediates ?? [])];
}

/** Returns the key of a `clientCas` entry in a connection profile. */
export function caServerName({ url, caName }: Partial<Record<"url" | "caName", string | undefined>>): string {
  return caName ?? url?.split(/[/:]+/)[1] ?? "";
}

/**
 * Adds the recorded CRLs of the client CAs to a plan, so that an older `crlFile` undoes no revocation. A CRL that adds
 * no serial number is omitted, so a routine refresh changes nothing.
 */
export function withRecordedCrls(fabric: FabricPlan, { clientCrls = [] }: CaDatabase): FabricPlan {
  const amend = (organization: PlannedOrganization): PlannedOrganization => {
    const { clientCas } = organization;
    if (!clientCas) return organization;
    const crls = clientCasOf(organization).flatMap((ca) => {
      const covered = new Set<string>();
      return [...clientCrls, ...clientCas.crls]
        .map((crl) => ({ crl, serials: serialsInCrl(crl, ca) }))
        .sort((a, b) => b.serials.length - a.serials.length)
        .flatMap(({ crl, serials }) => {
          const before = covered.size;
          for (const serial of serials) covered.add(serial);
          return covered.size > before ? [crl] : [];
        });
    });
    return { ...organization, clientCas: { ...clientCas, crls } };
  };
  const { organizations, ordering } = fabric;
  return {
    ...fabric,
    organizations: organizations.map(amend),
    ordering: { ...ordering, organizations: ordering.organizations.map(amend) },
  };
}

/** Returns the client CAs' part of the next CA database. @param fabric the result of {@link withRecordedCrls} */
export function recordClientCas(
  { organizations }: FabricPlan,
  { clientCrls = [] }: CaDatabase,
): Pick<CaDatabase, "clientCas" | "clientCrls"> {
  const trusting = organizations.filter(({ clientCas }) => clientCas);
  const listed = trusting.flatMap(clientCasOf);
  // The CRLs of a removed CA are retained, because it may be added again.
  const crls = [
    ...clientCrls.filter((crl) => listed.every((ca) => serialsInCrl(crl, ca).length === 0)),
    ...trusting.flatMap(({ clientCas }) => clientCas?.crls ?? []),
  ];
  return {
    ...(trusting.length > 0
      ? { clientCas: Object.fromEntries(trusting.map((one) => [one.mspId, clientCasOf(one)])) }
      : {}),
    ...(crls.length > 0 ? { clientCrls: crls } : {}),
  };
}

interface Subject {
  /** With the recorded CRLs. */
  readonly fabric: FabricPlan;
  readonly issued: CaDatabase;
}

const listedIn = ({ organizations }: FabricPlan) =>
  organizations.flatMap((organization) =>
    clientCasOf(organization).map((pem) => ({
      ...summarize(pem),
      pem,
      mspId: organization.mspId,
      path: ["organizations", organization.name, "clientCas"],
    })),
  );

const ofStack: Rule<Subject> = {
  id: "client-ca-of-stack",
  severity: "error",
  holds: "a client CA must not be one of the stack's CAs",
  source: "project rule: `certs revoke` updates only the MSP of the CA's own organisation",
  check: ({ fabric, issued }, at) =>
    listedIn(fabric).flatMap(({ name, pem, path }) => {
      const { subject, publicKey } = new X509Certificate(pem);
      const isIssued = (one: X509Certificate) => one.issuer === subject && one.verify(publicKey);
      if (!issued.certificates.some((one) => isIssued(new X509Certificate(one)))) return [];
      return at(path, {
        message: "the stack manages this CA, and its revoked users would stay valid as clients",
        found: name,
        allowed: "a CA outside the stack",
        remedy: "remove the entry, and list the clients under `users`",
      });
    }),
};

const renewed: Rule<Subject> = {
  id: "client-ca-renewed",
  severity: "error",
  holds: "a client CA's certificate must not be replaced by another with the same key",
  source:
    "Fabric source, msp/mspimplvalidate.go: a client needs exactly one chain, which must be valid at the client's `notBefore`",
  check: ({ fabric, issued }, at) =>
    listedIn(fabric)
      .filter(({ key, pem, mspId }) =>
        issued.clientCas?.[mspId]?.some((before) => before !== pem && summarize(before).key === key),
      )
      .map(({ name, path }) =>
        at(path, {
          message:
            "Fabric would reject the clients that were enrolled before the renewed certificate's start date",
          found: `a renewed certificate of ${name}`,
          allowed: "the deployed certificate, and further CAs with new keys",
          remedy: "restore the file, and add an entry for a CA with a new key",
        }),
      ),
};

/** Rules that compare the client CAs with the state. */
export const clientCaRules = [ofStack, renewed];
