/** Writes and accepts invitations to channels. */

import { readFileSync } from "node:fs";
import type { common } from "@hyperledger/fabric-protos";
import { queryAllCommitted } from "../../actions/fabric/chaincode/lifecycle.js";
import { queryPeerHeight } from "../../actions/fabric/peers.js";
import type { Operations } from "../../actions/fabric/specs.js";
import { readExchangedFile, readExchangedText, writePublicFile } from "../../artifacts/exchanged-file.js";
import { requireOwnHosts } from "../../artifacts/fabric/partners.js";
import { decodeText } from "../../files/decode.js";
import { fromFile, UsageError } from "../../operations/errors.js";
import { asCaller, selectCaller, selectNamed } from "../../operations/fabric/caller.js";
import { readOperations } from "../../operations/fabric/operations.js";
import type { Outcome } from "../../operations/outcome.js";
import { requireReplaceable } from "../../operations/output-file.js";
import {
  exportOutcome,
  fingerprintPrompt,
  newCopyPath,
  projectPath,
  replacementLines,
  sealedText,
} from "../../operations/stack/exchange.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines, listText } from "../../operations/text/lines.js";
import { InvalidFileError, isSealedBy, requireUnexpired, seal } from "../../protocols/exchange.js";
import { oversizedGroups } from "../../protocols/fabric/blocks/changes/partner-warnings.js";
import { unsupportedCapabilities } from "../../protocols/fabric/blocks/channel-groups.js";
import { configOf, type Identity } from "../../protocols/fabric/blocks/index.js";
import { irremovableOwners, organizationsIn } from "../../protocols/fabric/blocks/partners.js";
import { validateAll } from "../../protocols/fabric/blocks/policy/authorize.js";
import { definitionText } from "../../protocols/fabric/definition.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import {
  type DeclaredOrganization,
  declaredOrganizations,
  undeclaredIn,
} from "../../topology/fabric/changes/proposal-review.js";
import {
  type InvitationFile,
  invitationKind,
  partnerOf,
  readBundle,
  readInvitation,
} from "../../topology/fabric/plan/bundle.js";
import { hostsOf } from "../../topology/fabric/plan/endpoints.js";
import { foreignMembers } from "../../topology/fabric/plan/partners.js";
import type { FabricPlan, Invitation } from "../../topology/fabric/plan/types.js";
import { invitationUsable } from "../../topology/fabric/rules/partners.js";
import { deployedFabric } from "../../topology/fabric/state/status.js";
import { runRules } from "../../topology/rules/rule.js";
import { writeSetting } from "../stack-file/edit-stack-file.js";
import { aliasesIn, loadFabric, type NodeOptions, publishedNodes } from "./org.js";

/** Writes an invitation for an organisation that is a member. @throws UsageError */
export async function invite(
  stackRef: StackRef,
  name: string,
  organization: string,
  out = `${name}.invitation.json`,
): Promise<Outcome> {
  const [{ plan }, operations] = await Promise.all([loadFabric(stackRef), readOperations(stackRef)]);
  const { fabric } = plan.networks;
  const ownIds = [...fabric.organizations, ...fabric.ordering.organizations].map((one) => one.mspId);
  const channel = selectNamed(operations.channels, "deployed channel", name);
  const read = await readChannel(operations, channel, ownIds);
  if (!read.genesis || !read.config) throw new UsageError(`channel ${name} does not exist on the orderers`);
  const { root, number } = configOf(read.config);
  const mspId = fabric.partners?.find((one) => one.name === organization)?.mspId ?? organization;
  if (organizationsIn(root, "Application").every((one) => one.mspId !== mspId))
    throw new UsageError(
      `${mspId} is not a member of channel ${name}. Admit it first: npx consortium org import, pulumi up, and the signatures that npx consortium proposal list names`,
    );
  const members = fabric.organizations.filter((one) => channel.organizations.includes(one.name));
  const published = await publishedNodes(
    stackRef,
    plan,
    [...members, ...fabric.ordering.organizations].map((one) => one.name),
  );
  const planned = selectNamed(fabric.channels, "channel", name);
  const foreign = foreignMembers(fabric, planned);
  // Anchor peers are in the block. A copy of them would outlast their removal.
  const earlier = planned.invitation?.file;
  const foreignPeers = [
    ...Object.entries(earlier ? readInvitation(readExchangedText(projectPath(stackRef, earlier))).peers : {}),
    ...(fabric.partners ?? []).map((one) => [one.mspId, one.peers] as const),
  ].filter(([id]) => foreign.some((one) => one.mspId === id));
  const own = await Promise.all(
    members.map(async (one) => [one.mspId, (await publishedNodes(stackRef, plan, [one.name])).peers]),
  );
  // Omits the addresses of partners in other channels.
  const aliases = Object.entries(fabric.hostAliases ?? {}).filter(
    ([host]) => foreign.flatMap(hostsOf).includes(host) || Buffer.from(read.config ?? []).includes(host),
  );
  const content: InvitationFile = {
    genesisBlock: Buffer.from(read.genesis).toString("base64"),
    configBlock: Buffer.from(read.config).toString("base64"),
    height: Math.max(number + 1, read.height ?? 0),
    peers: Object.fromEntries([...foreignPeers, ...own]),
    hosts: { ...Object.fromEntries(aliases), ...published.hosts },
    chaincodes: Object.fromEntries(
      [...read.committed].map(([chaincode, one]) => [chaincode, definitionText(one)]),
    ),
  };
  for (const warning of [...irremovableOwners(root, ownIds), ...oversizedGroups(name, root)])
    logWarning(`${warning}`);
  for (const warning of published.warnings) logProgress(warning);
  if (!out.endsWith(".block"))
    return exportOutcome(
      `the invitation for channel ${name}`,
      out,
      seal(invitationKind, content, new Date()),
    );
  return genesisBlockOutcome(name, mspId, out, content);
}

/** Reads a channel's blocks and chaincode definitions from the network. @param ownIds the MSP IDs of this stack */
function readChannel(
  operations: Operations,
  channel: Operations["channels"][number],
  ownIds: readonly string[],
) {
  const { name } = channel;
  return asCaller(selectCaller(operations, channel, { user: "Admin" }), async (client, target) => {
    const reader = client.reader({
      channel: name,
      genesisHash: channel.genesisHash,
      own: ownIds,
      accepted: channel.relays?.accepted,
    });
    const config = await reader.configBlock();
    reader.requireProven(() => true);
    return {
      genesis: await reader.genesisBlock(),
      config,
      height: await queryPeerHeight(client, target, name),
      committed: await queryAllCommitted(client, target, name),
    };
  });
}

/** Writes only block 0, for an owner who uses Fabric's own tools. */
function genesisBlockOutcome(name: string, mspId: string, out: string, content: InvitationFile): Outcome {
  const block = Buffer.from(content.genesisBlock, "base64");
  requireReplaceable(out, () => readFileSync(out).equals(block));
  const report = { file: out, fingerprint: sha256(block), hosts: content.hosts };
  const lines = [
    ...Object.entries(content.hosts).map(([host, address]) => `its nodes must resolve ${host} to ${address}`),
    `fingerprint (sha256sum): ${report.fingerprint}`,
  ];
  const apply = async () => {
    writePublicFile(out, block);
    return { report, text: joinLines(listText(`wrote the genesis block of ${name} to ${out}`, lines)) };
  };
  return {
    report,
    text: `write the genesis block of ${name} to ${out}\n`,
    change: { confirm: false, audit: { channel: name, mspId }, apply },
  };
}

/** The options of `channel accept`. */
export interface AcceptOptions extends NodeOptions {
  readonly fingerprint?: string;
  readonly genesisBlock?: string;
  readonly bundle?: string;
}

/** Returns an invitation's text, or that of one made from blocks, with the SHA-256 of their files. */
function readFiles(
  path: string,
  options: AcceptOptions,
): { readonly text: string; readonly fingerprint?: string } {
  const bytes = readExchangedFile(path);
  if (/^\W*\{\W*"/.test(bytes.toString("latin1", 0, 40))) {
    if (options.genesisBlock ?? options.hostAlias)
      throw new UsageError(
        "--genesis-block and --host-alias apply only to a block; set fabric.hostAliases instead",
      );
    return { text: decodeText(bytes) };
  }
  const { genesisBlock: first } = options;
  const genesis = first === undefined ? undefined : fromFile(first, () => readExchangedFile(first));
  let number: number;
  try {
    ({ number } = configOf(bytes));
  } catch {
    throw new InvalidFileError(
      "the file is truncated, or is neither an invitation nor a configuration block",
    );
  }
  if (number > 0 && !genesis)
    throw new UsageError(
      `${path} is block ${number}, but a peer joins with block 0. Pass --genesis-block with the file from: peer channel fetch 0`,
    );
  const content: InvitationFile = {
    genesisBlock: (genesis ?? bytes).toString("base64"),
    configBlock: bytes.toString("base64"),
    height: number + 1,
    peers: {},
    hosts: aliasesIn(options),
    chaincodes: {},
  };
  const fingerprint = sha256(Buffer.concat([genesis ?? Buffer.of(), bytes]));
  return { text: sealedText(seal(invitationKind, content, new Date())), fingerprint };
}

/** Returns the organisation of `--bundle`. @throws UsageError unless one of these admins has signed the file */
function sentBundle(
  { bundle: path }: AcceptOptions,
  admins: readonly (Identity & { readonly name: string })[],
) {
  if (path === undefined) return [];
  return fromFile(path, () => {
    const text = readExchangedText(path);
    const admin = admins.find(({ certificate }) => isSealedBy(text, certificate));
    if (!admin) throw new InvalidFileError("no admin of this stack has signed it");
    return [partnerOf(admin.name, readBundle(text))];
  });
}

/** Checks that the channel admits the stack's admins, and fits its other channels. @throws InvalidFileError */
function requireJoinable(
  { partners = [], channels }: FabricPlan,
  invitation: Invitation,
  root: common.ConfigGroup,
  admins: readonly Identity[],
): void {
  const { channel } = invitation;
  const known = channels.find(({ name }) => name === channel);
  const invalid = validateAll(root, admins).find(({ problem }) => problem);
  if (invalid)
    throw new InvalidFileError(
      `its ${invalid.identity.mspId} does not accept the stack's admin: ${invalid.problem}`,
    );
  requireOwnHosts(invitation, [
    ...partners,
    ...channels.flatMap((other) => (other !== known && other.invitation) || []),
  ]);
  if (admins.length === 0)
    throw new InvalidFileError(`no organisation of this stack is a member of its channel ${channel}`);
  if (known && known.invitation?.genesisHash !== invitation.genesisHash)
    throw new InvalidFileError(`the stack has another channel named ${channel}`);
  if (invitation.height < (known?.invitation?.height ?? 0))
    throw new InvalidFileError("it is older than the invitation that the stack has");
}

/** Checks that the channel defines these organisations as their owner did. @throws UsageError with the differences */
function requireAsDeclared(
  path: string,
  root: common.ConfigGroup,
  declared: readonly DeclaredOrganization[],
): void {
  const differences = undeclaredIn(root, declared);
  if (differences.length === 0) return;
  throw new UsageError(
    joinLines(
      listText(
        `${path}: the channel does not have your organisation as you declared it; nothing was changed`,
        differences,
      ),
      "Others may be able to act in its name. Ask the channel's creator to admit it from your bundle, unchanged.",
      "If you have changed its CAs, CRLs or anchor peers since you sent the bundle, pass that file with --bundle",
    ).trimEnd(),
  );
}

/** Adds the channel of an invitation to the stack file. @throws UsageError */
export async function accept(
  stackRef: StackRef,
  path: string,
  options: AcceptOptions,
  show: (text: string) => void,
): Promise<Outcome> {
  const { plan, fabric } = await loadFabric(stackRef);
  const { text, fingerprint, pin, invitation, chaincodes, configBlock } = fromFile(path, () => {
    const given = readFiles(path, options);
    const file = readInvitation(given.text);
    requireUnexpired(file, new Date());
    return { ...file, ...given, pin: file.fingerprint };
  });
  const { channel } = invitation;
  const operations = await readOperations(stackRef);
  const { root } = configOf(Buffer.from(configBlock, "base64"));
  const admins = operations.organizations
    .filter(({ mspId }) => organizationsIn(root, "Application").some((one) => one.mspId === mspId))
    .map(({ name, mspId, identities }) => ({
      name,
      mspId,
      certificate: identities.Admin?.certificate ?? "",
    }));
  const known = plan.networks.fabric.channels.find(({ name }) => name === channel);
  fromFile(path, () => requireJoinable(plan.networks.fabric, invitation, root, admins));
  const organizations = admins.map(({ name }) => name);
  const channels = [{ name: channel, organizations, invitation, peers: [], chaincodes: [] }];
  const [unusable] = runRules([invitationUsable], {
    ...plan,
    networks: { fabric: { ...plan.networks.fabric, channels } },
  });
  if (unusable) throw new UsageError(`${unusable.path}: ${unusable.message}; ${unusable.remedy}`);
  const [capability] = unsupportedCapabilities(root, plan.networks.fabric.version);
  if (capability)
    throw new UsageError(`${path}: the peers would exit because of the ${capability}; nothing was changed`);
  const declared = [
    ...sentBundle(options, admins),
    ...declaredOrganizations(plan.networks.fabric, operations),
  ];
  // A forged invitation gets into the stack file and the outputs, but fails this step.
  const joined = deployedFabric(await openStack(stackRef).status())
    .joins.filter(({ spec }) => spec.channel === channel)
    .map(({ spec }) => spec.adminContext.organization.mspId);
  requireAsDeclared(
    path,
    root,
    declared.filter(({ mspId }) => !joined.includes(mspId)),
  );
  const confirm = fingerprintPrompt(path, fingerprint, options.fingerprint);
  const file = fabric.channels[channel]?.invitation ?? newCopyPath(stackRef, `${channel}.invitation.json`);
  const definitions = Object.entries(chaincodes).map(
    ([name, definition]) => `chaincode ${name}: ${definition}`,
  );
  const lines = [
    ...describe(invitation),
    ...(known?.invitation ? replacementLines(file, describe(known.invitation), describe(invitation)) : []),
    ...definitions,
    // A member's peers follow the channel anyway, and its own admin may have made these changes.
    ...(known ? undeclaredIn(root, declared) : [])
      .filter((one) => !one.includes("/OtherCRLs/"))
      .map((one) => `warning: ${one}`),
    ...irremovableOwners(
      root,
      declared.map(({ mspId }) => mspId),
    ).map((one) => `warning: ${one}`),
    `fingerprint: ${fingerprint}`,
  ];
  show(joinLines(listText(`join channel ${channel} as ${organizations.join(", ")}`, lines)));
  const report = { file, fingerprint, channel, organizations, chaincodes };
  const apply = async () => {
    writePublicFile(projectPath(stackRef, file), text);
    if (known) writeSetting(stackRef, "fabric", ["channels", channel, "organizations"], organizations);
    else writeSetting(stackRef, "fabric", ["channels", channel], { organizations, invitation: file });
    writeSetting(stackRef, "fabric", ["channels", channel, "fingerprint"], pin);
    const first =
      definitions.length > 0 && !known
        ? `add the chaincodes that you endorse to fabric.channels.${channel}.chaincodes, then `
        : "";
    return {
      report,
      text: `wrote ${file} and the stack file\nNext: ${first}pulumi up --stack ${stackRef.stack}\n`,
    };
  };
  return { report, change: { confirm, audit: { channel, fingerprint }, apply } };
}

function describe({ members, hosts, overrides }: Invitation): string[] {
  return [
    `members: ${members.map(({ mspId }) => mspId).join(", ")}`,
    `orderers: ${members.flatMap(({ orderers }) => orderers).join(", ")}`,
    ...members.flatMap(({ mspId, peers }) => peers.map((one) => `peer of ${mspId}: ${one}`)),
    ...members.map(({ mspId, tlsCas }) => `TLS CAs of ${mspId}: SHA-256 ${sha256(tlsCas)}`),
    ...Object.entries(hosts).map(([host, address]) => `${host} is at ${address}`),
    ...overrides.map(({ from, to }) => `the peers connect to ${to} instead of ${from}, in all channels`),
  ];
}
