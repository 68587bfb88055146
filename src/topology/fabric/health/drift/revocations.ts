import { serialsInCrl } from "../../../../protocols/fabric/blocks/index.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import { clientCasOf, withRecordedCrls } from "../../changes/pki/client-cas.js";
import type { CaDatabase } from "../../changes/pki/issued.js";
import { mergeRevocations } from "../../changes/pki/revocation.js";
import type { FabricPlan } from "../../plan/types.js";

/**
 * Returns a line with a remedy for each certificate of the stack's organisations that a channel revokes, but that
 * neither the stack file nor the state does. A restore of older ledgers would make it valid again.
 * @param settings the names of the channels' settings
 */
export function unrecordedRevocations(
  written: FabricPlan,
  database: CaDatabase,
  settings: readonly string[],
): string[] {
  const certificates = database.certificates.map(summarize);
  const { organizations, ordering, revoked } = withRecordedCrls(written, database);
  const own = mergeRevocations([...database.revoked, ...revoked], certificates).flatMap((one) => one.serials);
  const ofFabricCas = (database.fabricCaRevocations ?? []).flatMap((one) => one.serials);
  const lines = [...organizations, ...ordering.organizations].flatMap((organization) => {
    const { mspId, clientCas } = organization;
    const external = (clientCas?.crls ?? []).flatMap((crl) =>
      clientCasOf(organization).flatMap((ca) => serialsInCrl(crl, ca)),
    );
    const recorded = new Set([...own, ...external, ...ofFabricCas]);
    const prefix = `MSP/${mspId}/CRL/`;
    const serials = settings
      .filter((name) => name.startsWith(prefix))
      .map((name) => name.slice(prefix.length));
    return serials
      .filter((serial) => !recorded.has(serial))
      .map((serial) => {
        const known = certificates.find((one) => one.serial === serial);
        const remedy = known
          ? `Run npx consortium certs revoke ${known.name} --key ${known.key.slice(0, 19)}`
          : 'See "Restore in place" in docs/guides/disaster-recovery.md';
        return `certificate ${serial} of ${mspId} is revoked only in a channel, and would be valid again. ${remedy}`;
      });
  });
  return [...new Set(lines)];
}
