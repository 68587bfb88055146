import { publishOperation } from "../../operations/fabric/publish-revocations.js";
import type { Operation } from "../../operations/operation.js";
import { planOperation } from "../../operations/runner.js";
import { organizationsOf } from "../../topology/fabric/changes/pki/rotation.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { fromOption } from "../command-extension.js";
import { readInventory } from "./certs-inventory.js";
import { planRevocation, revokeIdentity } from "./certs-revoke.js";

const revokeDetails = `
Adds the identity's keys to fabric.revoked in the stack file. On a terminal, it then offers to run certs publish, after
which the channels reject every certificate of these keys. The next pulumi up publishes them too. For an admin or a
node, it also updates the local MSP of the organisation's nodes, and restarts them one at a time. Revoking a user restarts
no node. A published revocation is permanent.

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
      { question: "Publish the revocation now? Type yes:", subcommand: "publish" },
    );
  },
};

const publishDetails = `
Adds the keys in fabric.revoked, and the new entries in the CRLs of client CAs, to each channel that accepts them. It
needs only a channel that can commit, and the organisation's keys. It takes no lock and restarts nothing. The next
pulumi up records the revocations, and issues the next keys.

It also reads each deployed Fabric CA, publishes its revocations, and records them in the state. They need no update.

The key of a running node, and that of the admin who signs, are left to the update that replaces them. To revoke a
node at once, stop it first.

Examples:
  npx consortium certs publish --stack prod --dry-run
  npx consortium certs publish --stack prod --yes

Exit status:
  0  every channel has the revocations, or there are none
  1  a precondition failed, a client CA's CRL could not be read, or a channel may still accept a revoked key
  2  the Pulumi state could not be read, or is stale
  3  a key that is in use is left to pulumi up`;

const publish: CliCommand<object> = {
  name: "publish",
  summary: "Publish the stack file's revocations in the channels, without an update",
  details: publishDetails,
  needs: "deployed plan",
  expectsEdits: true,
  dryRun: "show whose keys would be revoked",
  json: "print the result as JSON",
  run: (invocation) => planOperation(publishOperation, "stack file", invocation),
};

export const fabricCertificateCommands: ParentCommand["subcommands"] = [revoke, publish];

/** Returns the operation that publishes what the deployed client CAs have revoked. Undefined if there are none. */
export function clientCaPublication({ networks: { fabric } }: Plan): Operation<undefined> | undefined {
  if (!fabric || organizationsOf(fabric).every(({ clientCas }) => !clientCas)) return undefined;
  return { kind: publishOperation.kind, plan: (request) => publishOperation.plan(request, "client CAs") };
}
