import { type CertificateSummary, summarize } from "../../topology/fabric/pki/issued.js";
import { mergeRevocations } from "../../topology/fabric/pki/revocation.js";
import { byName } from "../../topology/names.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { table } from "../output/table.js";
import { type CertificateInventory, readInventory } from "./certs-inventory.js";
import { revokeIdentity } from "./certs-revoke.js";

const listDetails = `
Reads the state and contacts no server. Status:

  valid        in use
  superseded   renewed or removed from the stack, but still accepted by the network
  expired      past its expiry date
  pending      recorded as revoked, but may still be accepted; run pulumi up
  revoked      in the CRL of every channel and local MSP

Examples:
  ./consortium certs list --stack prod
  ./consortium certs list --stack prod --json

Exit status: 0 success, 2 the state could not be read.`;

const revokeDetails = `
Adds the identity's keys to fabric.revoked in the stack file. The next pulumi up puts every certificate of these keys into
the organisation's CRL, in all channels and in the local MSPs of its nodes, which restart one at a time.
After that the revocation is permanent, even if you delete the entry.

An identity that stays in the stack file gets a new key. To remove a user, also delete it from users before pulumi up.

Examples:
  ./consortium certs revoke Eve@org1.example.com --stack prod --dry-run
  ./consortium certs revoke peer0.org1.example.com --stack prod --yes
  ./consortium certs revoke Eve@org1.example.com --stack prod --from old-cert.pem

Exit status: 0 recorded, 1 refused, 2 the state or a file could not be read.`;

const fromOption = [
  "--from <paths...>",
  "files or directories with earlier certificates: PEM files or state backups",
] as const;

const list: CliCommand<{ readonly from?: readonly string[] }> = {
  name: "list",
  summary: "List certificates with their expiry and status",
  details: listDetails,
  needs: "stack",
  configure: (command) => command.option(...fromOption),
  json: "print the result as JSON",
  async run({ place, options }) {
    const report = listCertificates(await readInventory(place, options.from ?? []), new Date());
    const rows = report.map(({ name, issuer, serial, key, notAfter, status }) => [
      name,
      issuer,
      serial,
      key.slice(0, 19),
      notAfter.replace(".000", ""),
      status,
    ]);
    return {
      report,
      text: `${table([["NAME", "ISSUER", "SERIAL", "KEY", "EXPIRES", "STATUS"], ...rows]).join("\n")}\n`,
    };
  },
};

const revoke: CliCommand<{ readonly from?: readonly string[]; readonly key?: string }> = {
  name: "revoke",
  summary: "Revoke the keys of a user, an admin or a node",
  details: revokeDetails,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<identity>", "USER@DOMAIN, or the name of a peer or an orderer")
      .option(...fromOption)
      .option(
        "--key <fingerprint>",
        "revoke only this key, as shown by certs list (default: all keys of the identity)",
      ),
  dryRun: "show what would be revoked",
  json: "print the result as JSON",
  run: async ({ place, options: { from = [], key = "" } }, identity: string) =>
    revokeIdentity(place, await readInventory(place, from), identity, key),
};

export const certs: ParentCommand = {
  name: "certs",
  summary: "List and revoke certificates",
  description: "List and revoke the certificates of a Fabric network.",
  details:
    "\nExamples:\n  ./consortium certs list\n  ./consortium certs revoke Eve@org1.example.com\n\nExit status: 0 done, 1 refused, 2 the state could not be read.",
  subcommands: [list, revoke],
};

/** Returns every certificate with its status, sorted by issuer and name. */
export function listCertificates({ fabric, issued, current, identities }: CertificateInventory, now: Date) {
  const pending = mergeRevocations(
    [...issued.revoked, ...fabric.revoked],
    issued.certificates.map(summarize),
  );
  const statusOf = ({ serial, notAfter }: CertificateSummary) => {
    if (issued.enforced.includes(serial)) return "revoked";
    if (pending.some(({ serials }) => serials.includes(serial))) return "pending";
    if (new Date(notAfter) < now) return "expired";
    return current.some((one) => one.serial === serial) ? "valid" : "superseded";
  };
  const order = ({ name, issuer, notBefore }: CertificateSummary) => `${issuer} ${name} ${notBefore}`;
  return [...new Map([...current, ...identities].map((one) => [one.serial, one])).values()]
    .sort((a, b) => byName(order(a), order(b)))
    .map((one) => ({ ...one, status: statusOf(one) }));
}
