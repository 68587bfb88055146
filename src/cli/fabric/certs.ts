import { type CertificateSummary, summarize } from "../../topology/fabric/pki/issued.js";
import { mergeRevocations } from "../../topology/fabric/pki/revocation.js";
import { byName } from "../../topology/names.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { table } from "../output/table.js";
import { type CertificateInventory, readInventory } from "./certs-inventory.js";
import { planRevocation, revokeIdentity } from "./certs-revoke.js";
import { planRotation } from "./certs-rotate.js";

const listDetails = `
Reads the certificates from the Pulumi state, without contacting any server. Each has one of these statuses:

  valid        in use
  superseded   renewed or removed from the stack, but still accepted by the network
  expired      past its expiry date
  pending      revoked in the stack file, but the network might still accept the certificate until you run pulumi up
  revoked      listed in the certificate revocation list (CRL) of every channel and local MSP
  retired      replaced by a rotation; the network accepts it for as long as it trusts the issuer

Examples:
  npx consortium certs list --stack prod
  npx consortium certs list --stack prod --json

Exit status:
  0  success
  2  the Pulumi state could not be read`;

const revokeDetails = `
Adds the identity's keys to fabric.revoked in the stack file. The next pulumi up adds every certificate issued for
these keys to the organisation's certificate revocation list (CRL). It updates the CRL in all channels and in the local
MSP of each of the organisation's nodes, and restarts those nodes one at a time. After that update, the revocation is
permanent, even if you delete the entry from fabric.revoked.

If the identity remains in the stack file, it gets a new key. To remove a user instead, delete the user from the
organisation's users in the stack file before you run pulumi up.

Examples:
  npx consortium certs revoke Eve@org1.example.com --stack prod --dry-run
  npx consortium certs revoke peer0.org1.example.com --stack prod --yes
  npx consortium certs revoke Eve@org1.example.com --stack prod --from old-cert.pem

Exit status:
  0  the revocation was recorded in the stack file
  1  a precondition failed
  2  the Pulumi state or a file could not be read`;

const rotateDetails = `
Revokes the identity's keys like certs revoke. The next pulumi up generates a new key, and for a node also a new TLS
key. A node keeps its ledger. A Raft orderer restarts, and its channels then get its new TLS certificate.

Fabric checks no CRL for TLS, so the old TLS certificate stays valid until it expires or you run certs rotate-ca.

Examples:
  npx consortium certs rotate orderer0.example.com --stack prod
  npx consortium certs rotate Admin@org1.example.com --stack prod --dry-run

Exit status:
  0  the rotation was recorded in the stack file
  1  a precondition failed
  2  the Pulumi state could not be read`;

const fromOption = [
  "--from <paths...>",
  "PEM files, state backups or directories to search for superseded certificates",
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
  async run({ place, options: { from = [], key = "" } }, identity: string) {
    const inventory = await readInventory(place, from);
    return revokeIdentity(place, inventory, identity, planRevocation(inventory, identity, key, new Date()));
  },
};

const rotate: CliCommand<object> = {
  name: "rotate",
  summary: "Give a user, an admin or a node new keys, and revoke the old ones",
  details: rotateDetails,
  needs: "stack",
  configure: (command) => command.argument("<identity>", "USER@DOMAIN, or the name of a peer or an orderer"),
  dryRun: "show what would be revoked",
  json: "print the result as JSON",
  async run({ place }, identity: string) {
    const inventory = await readInventory(place, []);
    return revokeIdentity(place, inventory, identity, planRotation(inventory, identity, new Date()));
  },
};

export const fabricCertificateCommands: ParentCommand["subcommands"] = [list, revoke, rotate];

/** Returns every certificate with its status, sorted by issuer and name. */
export function listCertificates({ fabric, issued, current, identities }: CertificateInventory, now: Date) {
  const pending = mergeRevocations(
    [...issued.revoked, ...fabric.revoked],
    issued.certificates.map(summarize),
  );
  const { retired = [] } = issued;
  const isRetired = (serial: string) => retired.some((one) => one.serial === serial);
  const isCurrent = (serial: string) => current.some((one) => one.serial === serial);
  const statusOf = ({ serial, notAfter }: CertificateSummary) => {
    if (issued.enforced.includes(serial)) return "revoked";
    if (pending.some(({ serials }) => serials.includes(serial))) return "pending";
    if (isRetired(serial) && !isCurrent(serial)) return "retired";
    if (new Date(notAfter) < now) return "expired";
    return isCurrent(serial) ? "valid" : "superseded";
  };
  const order = ({ name, issuer, notBefore }: CertificateSummary) => `${issuer} ${name} ${notBefore}`;
  return [...new Map([...current, ...identities, ...retired].map((one) => [one.serial, one])).values()]
    .sort((a, b) => byName(order(a), order(b)))
    .map((one) => ({ ...one, status: statusOf(one) }));
}
