import type { CaRotation } from "../../config/fabric/certificates.js";
import { suggestion } from "../../config/findings.js";
import { latestKey } from "../../topology/fabric/pki/issued.js";
import { identitiesOf, organizationOf } from "../../topology/fabric/pki/revocation.js";
import {
  cannotRekeyOrderer,
  cannotRotateCa,
  isSamePhase,
  nextPhase,
  rotationOf,
} from "../../topology/fabric/pki/rotation.js";
import type { Outcome } from "../command.js";
import { loadPlan, type StackRef } from "../operations/stack-ref.js";
import { logProgress } from "../output/output.js";
import type { CertificateInventory } from "./certs-inventory.js";
import { planRevocation, type RevocationPlan, writeFabricSetting } from "./certs-revoke.js";

/** Plans a revocation after which the identity has new keys. A node also gets a new TLS key. */
export function planRotation(inventory: CertificateInventory, identity: string, now: Date): RevocationPlan {
  const { fabric, issued } = inventory;
  const planned = planRevocation(inventory, identity, "", now);
  const organization = organizationOf(fabric, identity);
  if (planned.refused !== undefined || !organization) return planned;
  const refuse = (refused: string) => ({ refused, revoked: [], warnings: [] });
  if (!identitiesOf(organization).includes(identity))
    return refuse(`it is not in the stack file; run npx consortium certs revoke ${identity}`);
  if (organization.enrollments?.[identity.split("@")[0] ?? ""]?.publicKey !== undefined)
    return refuse(
      "its owner holds the key. Replace the user's csr and run pulumi up; the preview prints the command that revokes the old key",
    );
  const refusal = organization.orderers.includes(identity) && cannotRekeyOrderer(fabric, issued);
  if (refusal) return refuse(`${refusal.message}; ${refusal.remedy}`);
  const tlsKey = latestKey({ keys: issued.tlsKeys }, identity)?.fingerprint;
  const inUse = latestKey(issued, identity)?.fingerprint;
  return {
    ...planned,
    revoked: planned.revoked.map((entry) => (tlsKey && entry.key === inUse ? { ...entry, tlsKey } : entry)),
    warnings: [
      ...planned.warnings.filter((warning) => !warning.includes("is still in the stack file")),
      ...(tlsKey ? [] : ["applications are refused until they use the new key from npx consortium sdk"]),
    ],
  };
}

/** What the update of each phase does, and what the operator must do before the next one. */
const phaseTexts: Record<CaRotation["phase"], { readonly effect: string; readonly after: string }> = {
  trust: {
    effect: "creates new CAs, which the nodes and channels trust in addition to the old ones",
    after:
      "give every application the new connection profile (npx consortium sdk), or it cannot connect after the next phase",
  },
  reissue: {
    effect: "gives every node, admin and user a new key and a certificate from the new CAs",
    after:
      "give every application its new identity (npx consortium sdk), or it is refused after the next phase",
  },
  complete: {
    effect: "removes the old CAs from the nodes and channels, and deletes their keys",
    after:
      "give every application the new connection profile (npx consortium sdk), so that it no longer trusts the old TLS CA",
  },
};

/** Returns the change that records the next phase of an organisation's CA rotation in the stack file. */
export function rotateCa(
  place: StackRef,
  { fabric, issued }: CertificateInventory,
  organization: string,
  now: Date,
): Outcome {
  const refuse = (refused: string): Outcome => ({
    report: { organization, refused, written: false },
    notice: `the CAs of ${organization} were not rotated: ${refused}\n`,
    status: 1,
  });
  const all = [...fabric.organizations, ...fabric.ordering.organizations];
  const names = [...new Set(all.map(({ name }) => name))];
  const domain = all.find(({ name }) => name === organization)?.domain;
  if (domain === undefined)
    return refuse(
      `there is no such organisation; ${suggestion(organization, names) ?? `choose from ${names.join(", ")}`}`,
    );
  const apply = `pulumi up --stack ${place.stack}`;
  if (!latestKey(issued, `Admin@${domain}`)) return refuse(`it is not deployed yet; run ${apply}`);
  const written = rotationOf(fabric.caRotations, organization);
  const isApplied = isSamePhase(written, rotationOf(issued.appliedRotations, organization));
  const rotation =
    written && !isApplied ? written : nextPhase(written, now.toISOString().replace(/\.\d+/, ""));
  const caRotations = { ...fabric.caRotations, [organization]: rotation };
  const refusal = cannotRotateCa({ ...fabric, caRotations }, issued, organization);
  if (refusal) return refuse(`${refusal.message}; ${refusal.remedy}`);

  const { phase, generation } = rotation;
  const report = { organization, ...rotation, written: false };
  logProgress(
    `stack ${place.stack}: phase ${phase} of the rotation of ${organization} to CA generation ${generation}`,
  );
  logProgress(`  pulumi up ${phaseTexts[phase].effect}. It restarts the nodes one at a time`);
  logProgress(`  afterwards, ${phaseTexts[phase].after}`);
  const again = phase === "complete" ? "" : ". Then run this command again";
  const next = `in ${place.component ? "the program" : place.file}. To apply it: ${apply}${again}\n`;
  if (rotation === written) return { report, notice: `Already recorded ${next}` };
  if (place.component) {
    const notice = `The settings are in your program. Set fabric.caRotations to this value, then run: ${apply}\n`;
    return { report, text: `${JSON.stringify(caRotations, null, 2)}\n`, notice, status: 1 };
  }
  return {
    report,
    change: {
      confirm: { question: "An applied phase cannot be reverted. Type the phase to confirm:", answer: phase },
      audit: { organization, phase, generation },
      async apply() {
        const present = (await loadPlan(place)).networks.fabric?.caRotations;
        writeFabricSetting(place, "caRotations", { ...present, [organization]: rotation });
        return { report: { ...report, written: true }, notice: `Recorded ${next}` };
      },
    },
  };
}
