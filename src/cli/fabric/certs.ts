import type { CliCommand, ParentCommand } from "../command.js";
import { fromOption } from "../command-extension.js";
import { readInventory } from "./certs-inventory.js";
import { planRevocation, revokeIdentity } from "./certs-revoke.js";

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
  async run({ stackRef, options: { from = [], key = "" } }, identity: string) {
    const inventory = await readInventory(stackRef, from);
    return revokeIdentity(
      stackRef,
      inventory,
      identity,
      planRevocation(inventory, identity, key, new Date()),
    );
  },
};

export const fabricCertificateCommands: ParentCommand["subcommands"] = [revoke];
