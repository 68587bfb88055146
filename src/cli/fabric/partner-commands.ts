/** The commands `channel` and `proposal`. Their implementations are loaded on demand, with Fabric's protobuf modules. */

import { planOperation } from "../../operations/runner.js";
import { fingerprintOption } from "../../operations/stack/exchange.js";
import type { CliCommand, ParentCommand } from "../command.js";
import type { AcceptOptions } from "./invitations.js";
import { hostAliasOption } from "./org.js";
import type { SignOptions } from "./proposals.js";

const invitations = () => import("./invitations.js");
const proposals = () => import("./proposals.js");

const invite: CliCommand<{ readonly out?: string }> = {
  name: "invite",
  summary: "Write the file with which an admitted organisation joins a channel",
  details: `
The file has the channel's genesis block, its latest configuration, the known nodes and the chaincode definitions. Any
member can write it. The organisation must have been admitted.

Examples:
  npx consortium channel invite trade Org2 --stack prod
  npx consortium channel invite trade Org3 --stack prod --out trade.block

Exit status:
  0  the file was written
  2  the organisation is not a member, or the channel could not be read`,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<channel>")
      .argument("<organization>", "a partner's name or MSP ID")
      .option(
        "--out <file>",
        "output file. A name that ends in .block gets only the genesis block, for peer channel join (default: CHANNEL.invitation.json)",
      ),
  dryRun: "check the membership without writing the file",
  json: "print the result as JSON {file, fingerprint, expires}",
  run: async ({ stackRef, options }, channel: string, organization: string) =>
    (await invitations()).invite(stackRef, channel, organization, options.out),
};

const accept: CliCommand<AcceptOptions> = {
  name: "accept",
  summary: "Add a channel that another owner created to the stack",
  details: `
Validates an invitation, copies it to partners/ in the project directory, and adds the channel to the stack file. Commit
both. pulumi up then joins the peers. For a channel that other tools created, pass its latest configuration block.

Examples:
  npx consortium channel accept trade.invitation.json --stack prod
  npx consortium channel accept config.block --stack prod --genesis-block 0.block --host-alias orderer.example.com=192.0.2.10

Exit status:
  0  the channel was added
  1  it was not confirmed
  2  the file is invalid, or does not admit an organisation of the stack exactly as its bundle describes it`,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<file>", "an invitation, or a configuration block")
      .addOption(fingerprintOption())
      .option(
        "--bundle <file>",
        "the bundle that you sent, if your CAs, CRLs or anchor peers have changed since",
      )
      .option("--genesis-block <file>", "block 0, if the file is a later configuration block")
      .addOption(hostAliasOption()),
  dryRun: "validate the file and show its content",
  json: "print the result as JSON {file, fingerprint, channel, organizations, chaincodes}",
  run: async ({ stackRef, options, show }, file: string) =>
    (await invitations()).accept(stackRef, file, options, show),
};

const remove: CliCommand = {
  name: "remove",
  summary: "Propose to remove an organisation from a channel",
  details: `
Any member can propose this, also to leave, or to remove the channel's creator. The command writes a proposal; nothing
changes before npx consortium proposal submit. Fabric removes one consenter per update, so repeat the command for an
organisation with several. For a partner in your stack file, remove it from the channel there instead.

Examples:
  npx consortium channel remove trade Org3MSP --stack prod

Exit status:
  0  the proposal was written
  2  the organisation is not a member, or the channel could not be read`,
  needs: "connections",
  configure: (command) => command.argument("<channel>").argument("<msp-id>"),
  dryRun: "show the change without writing the proposal",
  json: "print the proposal as JSON",
  run: async ({ stackRef, context, show }, channel: string, mspId: string) =>
    (await proposals()).proposeRemoval({ stackRef, ...context }, channel, mspId, show),
};

const unjoin: CliCommand = {
  name: "unjoin",
  summary: "Delete a channel's ledger from a peer that was taken off it",
  details: `
pulumi up pauses a channel on a peer that the channel no longer lists, and keeps the ledger. This command restarts the peer,
and deletes the channel's blocks, state and private data from it. If it is interrupted, run it again.

Examples:
  npx consortium channel unjoin trade peer1.org1.example.com --stack prod

Exit status:
  0  the peer has no ledger of the channel
  1  a precondition failed, or the peer did not recover
  2  a server could not be queried`,
  needs: "connections",
  configure: (command) => command.argument("<channel>").argument("<peer>"),
  accepts: ["data-loss"],
  dryRun: "show what would be deleted",
  json: "print the result as JSON {stack, refused, done, next}",
  run: async (invocation, channel: string, peer: string) =>
    planOperation(
      (await import("../../operations/fabric/unjoin.js")).unjoinOperation,
      { channel, peer },
      invocation,
    ),
};

const deleteChannel: CliCommand = {
  name: "delete",
  summary: "Delete a channel from the stack's peers and orderers",
  details: `
Remove the channel from the stack file and run pulumi up first, which keeps its ledgers. This command restarts the nodes
that have it, one at a time, and deletes its blocks, state and private data. Other owners' nodes and earlier backups keep
them. If the channel has had a chaincode, its peers may hold private data, so the command needs --accept data-loss. If it is
interrupted, run it again.

Examples:
  npx consortium channel delete trade --accept data-loss --stack prod

Exit status:
  0  no node of the stack has the channel
  1  a precondition failed, or a node did not recover
  2  the name is invalid, or the state could not be read`,
  needs: "connections",
  configure: (command) => command.argument("<channel>"),
  accepts: ["data-loss", "partner-outage"],
  dryRun: "show what would be deleted",
  json: "print the result as JSON {stack, refused, done, next}",
  run: async (invocation, channel: string) =>
    planOperation(
      (await import("../../operations/fabric/delete-channel.js")).deleteChannelOperation,
      channel,
      invocation,
    ),
};

export const channel: ParentCommand = {
  name: "channel",
  summary: "Invite to, join, leave or delete a channel",
  details: `
See docs/guides/partners.md.

Examples:
  npx consortium channel invite trade Org2 --stack prod
  npx consortium channel accept trade.invitation.json --stack prod`,
  subcommands: [invite, accept, remove, unjoin, deleteChannel],
};

const list: CliCommand = {
  name: "list",
  summary: "List the proposals in proposals/, and whose signatures they lack",
  details: `
Examples:
  npx consortium proposal list --stack prod

Exit status:
  0  success
  2  a channel could not be read`,
  needs: "connections",
  json: "print the proposals as JSON [{file, channel, state, missing}]",
  run: async ({ stackRef, context }) => (await proposals()).list({ stackRef, ...context }),
};

const json =
  "print the proposal as JSON {file, id, digest, channel, changes, signed, missing, unmet, warnings}";
const invalid = "  2  the file is invalid, stale or for another channel, or the channel could not be read";

const show: CliCommand = {
  name: "show",
  summary: "Show what a proposal changes, and whose signatures it lacks",
  details: `
Applies the signed bytes to the channel's configuration as your own nodes have it, and lists every difference.

Examples:
  npx consortium proposal show proposals/trade-5f0c2a7e91b3d846.pb --stack prod

Exit status:
  0  the proposal can be applied to the channel
${invalid}`,
  needs: "connections",
  configure: (command) => command.argument("<file>"),
  json,
  run: async ({ stackRef, context }, file: string) =>
    (await proposals()).show({ stackRef, ...context }, file),
};

const sign: CliCommand<SignOptions> = {
  name: "sign",
  summary: "Sign a proposal as the admin of your organisations",
  details: `
Shows the changes, and adds the signatures to the file. Send it on to the next signer. A signature cannot be withdrawn.
Refuses a proposal that changes your own group without your admin's signature, admits a group that differs from its
bundle, locks you out, or adds an unsupported capability or an unreachable consenter.

Examples:
  npx consortium proposal sign trade-5f0c2a7e91b3d846.pb --stack prod

Exit status:
  0  the file has your signatures
  1  it was not confirmed, has another digest, or was refused
${invalid}`,
  needs: "connections",
  configure: (command) =>
    command
      .argument("<file>")
      .option("--digest <sha256>", "the digest that proposal show printed (default: prompt, even with --yes)")
      .option("--org <name...>", "sign only as these (default: all whose signature is missing)"),
  dryRun: "show the changes without signing",
  json,
  run: async ({ stackRef, context, options, show: print }, file: string) =>
    (await proposals()).sign({ stackRef, ...context }, file, options, print),
};

const submit: CliCommand = {
  name: "submit",
  summary: "Submit a proposal that has enough signatures",
  details: `
Shows the changes, sends the update to the orderers, and waits until the channel has it. It adds no signature.

Examples:
  npx consortium proposal submit trade-5f0c2a7e91b3d846.pb --stack prod

Exit status:
  0  the channel was updated
  1  signatures are missing, it was not confirmed, or the orderers rejected it
${invalid}`,
  needs: "connections",
  configure: (command) => command.argument("<file>"),
  dryRun: "check the proposal without submitting it",
  json,
  run: async ({ stackRef, context, show: print }, file: string) =>
    (await proposals()).submit({ stackRef, ...context }, file, print),
};

export const proposal: ParentCommand = {
  name: "proposal",
  summary: "Review, sign and submit channel updates that need several owners",
  details: `
pulumi up writes such an update to proposals/ in the project directory, and never signs another owner's. The files have
the format of peer channel signconfigtx and peer channel update. See docs/guides/partners.md.

Examples:
  npx consortium proposal list --stack prod`,
  subcommands: [list, show, sign, submit],
};
