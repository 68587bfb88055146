/** Which of an organisation's keys are in its signer. A key never moves: only new keys are taken from the signer. */

import { hasSystemChannel } from "../../../../protocols/fabric/consensus-traits.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import { caLabel } from "../../../changes/ca-rotation.js";
import { appliedPlan } from "../../../plan/model/plan.js";
import type { Rule, UpdateRule } from "../../../rules/rule.js";
import type { FabricPlan, PlannedOrganization } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import { type Issued, keysOf, nextGeneration } from "./issued.js";
import { casOf, organizationsOf, retiredCertificates, rotationOf } from "./rotation.js";

/** A key that an update takes from a signer. */
export interface SignerKey {
  readonly kind: "admin" | "ca" | "tlsca" | "adminca";
  /** Its name in the signer, e.g. `ca-2`. */
  readonly name: string;
  /** The subject of its certificate. */
  readonly commonName: string;
  /** The public key that the signer must have. Undefined for a new key. */
  readonly fingerprint: string | undefined;
  /** Whether an unfinished rotation can continue without it, unless there are new revocations. */
  readonly isOptional: boolean;
}

/** Returns the fingerprints of the revoked and retired keys. */
export function replacedKeys(fabric: FabricPlan, issued: Issued): string[] {
  return [...issued.revoked, ...fabric.revoked, ...retiredCertificates(fabric, issued)].map(({ key }) => key);
}

/** Returns an organisation's keys that are in its signer after an update: the admin's, then those of the CAs. */
export function signerKeys(
  fabric: FabricPlan,
  organization: PlannedOrganization,
  issued: Issued,
): SignerKey[] {
  const { domain, signer, orderers, intermediateCas } = organization;
  const { issuing, other = issuing } = casOf(fabric, organization.name);
  const isRotating =
    other !== issuing || rotationOf(issued.appliedRotations, organization.name)?.phase === "reissue";
  const reissues = casOf(issued, organization.name).issuing !== issuing;
  const hasAdminPort = orderers.length > 0 && !hasSystemChannel(fabric.ordering.consensus);
  const cas = (["ca", "tlsca", "adminca"] as const)
    .filter((kind) => kind !== "adminca" || hasAdminPort)
    .flatMap((kind) =>
      [...new Set([issuing, other])].flatMap((generation) => {
        const name = caLabel(kind, generation);
        const commonName = `${name}.${domain}`;
        const stored = issued.caKeys && keysOf(issued.caKeys, `${organization.name}-${name}`)[0];
        const given = intermediateCas?.[commonName];
        const known = stored ?? given;
        if (known ? !known.isExternal : !signer) return [];
        const fingerprint = given ? summarize(given.chain[0] ?? "").key : stored?.fingerprint;
        const isOptional = isRotating && stored !== undefined && !(reissues && generation === issuing);
        return { kind, name, commonName, fingerprint, isOptional };
      }),
    );
  if (cas.every(({ name }) => name !== caLabel("ca", issuing))) return cas;
  const commonName = `Admin@${domain}`;
  const generation = nextGeneration(issued.keys, commonName, replacedKeys(fabric, issued));
  const stored = keysOf(issued.keys, commonName).find((one) => one.generation === generation);
  if (stored && !stored.isExternal) return cas;
  const name = caLabel("admin", generation);
  return [{ kind: "admin", name, commonName, fingerprint: stored?.fingerprint, isOptional: false }, ...cas];
}

/** Returns the path of an organisation's `signer` below `fabric`. */
export function signerPath({ organizations }: FabricPlan, name: string): string[] {
  const hasEntry = organizations.some((one) => one.name === name);
  return [...(hasEntry ? ["organizations", name] : ["ordering", "organization"]), "signer"];
}

interface Subject {
  readonly stack: string;
  readonly fabric: FabricPlan;
  readonly issued: Issued;
}

const signerRequired: Rule<Subject> = {
  id: "signer-required",
  severity: "error",
  holds: "an organisation needs a `signer` unless the stack has all its CA keys",
  source: "project rule: new keys would lock the organisation out of its channels",
  check: ({ fabric, issued }, at) =>
    organizationsOf(fabric).flatMap((organization) => {
      const keys = organization.signer ? [] : signerKeys(fabric, organization, issued);
      const ca = keys.find(({ kind }) => kind !== "admin")?.commonName;
      if (!ca) return [];
      const given = organization.intermediateCas?.[ca];
      return at(signerPath(fabric, organization.name), {
        message: `the stack does not have the key of ${ca}`,
        found: "no signer",
        allowed: "a signer that has this key",
        remedy: given
          ? `set the signer, or run pulumi config set --secret --path consortium:fabric.intermediateCas.${given.entry}.key <FILE`
          : "restore the setting. Keys cannot move from a signer to the state",
      });
    }),
};

/** Returns the organisations whose signers have no key, and get none from a rotation. */
function withUnusedSigners(fabric: FabricPlan, issued: Issued): PlannedOrganization[] {
  return organizationsOf(fabric)
    .filter(({ name, signer }) => signer && casOf(fabric, name).other === undefined)
    .filter((one) => signerKeys(fabric, one, issued).every(({ kind }) => kind !== "admin"));
}

export const signerWithoutRotation: UpdateRule = {
  id: "signer-without-rotation",
  severity: "error",
  holds: "the update that gives a deployed organisation a `signer` must start a rotation of its CAs",
  source: "project rule: the keys would stay in the state, although the stack file names a signer",
  check({ plan: { stack, networks }, status }, at) {
    const { fabric } = networks;
    const applied = appliedPlan(status)?.networks.fabric;
    if (!fabric || !applied) return [];
    return withUnusedSigners(fabric, issuedIn(status))
      .filter(({ name }) => organizationsOf(applied).some((one) => one.name === name && !one.signer))
      .map(({ name }) =>
        at(["fabric", ...signerPath(fabric, name)], {
          message: `the CA and admin keys of ${name} would stay in the state`,
          found: "a new signer without a CA rotation",
          allowed: "a new signer together with the first phase of a CA rotation",
          remedy: `run npx consortium certs rotate-ca ${name} --stack ${stack} (docs/guides/signer.md), or remove the signer`,
        }),
      );
  },
};

const keysInState: Rule<Subject> = {
  id: "signer-unused",
  severity: "warning",
  holds: "a deployed organisation should rotate its CAs after it gets a `signer`",
  source: "project rule: earlier states and backups hold the present keys, so importing them gains nothing",
  check: ({ stack, fabric, issued }, at) =>
    withUnusedSigners(fabric, issued).map(({ name }) =>
      at(signerPath(fabric, name), {
        message: `the CA and admin keys of ${name} are still in the state`,
        found: `the CAs of generation ${casOf(fabric, name).issuing}`,
        allowed: "CAs that were created with the signer",
        remedy: `run npx consortium certs rotate-ca ${name} --stack ${stack} (docs/guides/signer.md)`,
      }),
    ),
};

/** Rules that compare the signers with the state. */
export const signerRules = [signerRequired, keysInState];
