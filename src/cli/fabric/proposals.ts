/** Reviews, signs and submits the channel updates that owners exchange. */

import { randomBytes } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { join, relative } from "node:path";
import type { common } from "@hyperledger/fabric-protos";
import {
  proposalFile,
  proposalsDirectory,
  withStoredSignatures,
  writeProposal,
} from "../../actions/fabric/channel/proposals.js";
import { signAs } from "../../actions/fabric/identity.js";
import { serverOf } from "../../actions/gates/member.js";
import { probeTls } from "../../actions/tls-over.js";
import { readExchangedFile } from "../../artifacts/exchanged-file.js";
import { FileError } from "../../files/file-error.js";
import { fromFile, UsageError } from "../../operations/errors.js";
import { selectNamed } from "../../operations/fabric/caller.js";
import { type ConnectedStack, channelClient } from "../../operations/fabric/channel-client.js";
import { readOperations } from "../../operations/fabric/operations.js";
import type { Change, Outcome } from "../../operations/outcome.js";
import { projectPath } from "../../operations/stack/exchange.js";
import { firstLine, joinLines, listText } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { InvalidFileError } from "../../protocols/exchange.js";
import { configDiff } from "../../protocols/fabric/blocks/changes/config-diff.js";
import {
  readProposal,
  reviewProposal,
  type UpdateProposal,
  updateProposal,
} from "../../protocols/fabric/blocks/changes/proposal.js";
import {
  configOf,
  configSignature,
  configUpdate,
  membershipIn,
  mspsOf,
  type SigningIdentity,
  updateEnvelope,
} from "../../protocols/fabric/blocks/index.js";
import { rekeyed } from "../../protocols/fabric/blocks/membership.js";
import {
  decidesConsentersOf,
  irremovableOwners,
  removeOrganization,
} from "../../protocols/fabric/blocks/partners.js";
import { shortReason } from "../../runtime/exchange.js";
import { declaredOrganizations, objectionsTo } from "../../topology/fabric/changes/proposal-review.js";
import { parseEndpoint, refersTo } from "../../topology/fabric/plan/endpoints.js";

type Stack = Omit<ConnectedStack, "operations">;
type Print = (text: string) => void;

const connect = async (stack: Stack): Promise<ConnectedStack> => ({
  ...stack,
  operations: await readOperations(stack.stackRef),
});

const adminsOf = ({ operations }: ConnectedStack) => operations.administrators.admins;

/** @throws InvalidFileError */
function readFile({ operations: { channels } }: ConnectedStack, file: string): UpdateProposal {
  const proposal = readProposal(readExchangedFile(file));
  if (channels.some(({ name }) => name === proposal.channel)) return proposal;
  throw new InvalidFileError(
    `it is for the channel ${JSON.stringify(proposal.channel.slice(0, 250))}, which the stack does not have`,
  );
}

/** Evaluates a proposal against the channel. @throws UsageError if it is stale or invalid */
async function review(
  stack: ConnectedStack,
  file: string,
  proposal = fromFile(file, () => readFile(stack, file)),
  author: "this stack" | "unknown" = "unknown",
) {
  const { id, digest, channel } = proposal;
  const client = channelClient(stack, channel);
  const { config, root } = configOf(await client.configBlock());
  const own = adminsOf(stack);
  return fromFile(file, () => {
    try {
      const found = reviewProposal(proposal, root);
      if (!found)
        throw new InvalidFileError(
          `it is stale: it was applied already, or channel ${channel} has changed since`,
        );
      const { to, ...signatures } = found;
      const ownIds = own.map(({ mspId }) => mspId);
      const { fabric } = stack.plan.networks;
      if (!fabric) throw new InvalidFileError("the stack has no Fabric network");
      const declared = [...declaredOrganizations(fabric, stack.operations), ...(fabric.partners ?? [])];
      const objections = objectionsTo(
        { ...proposal, author },
        { from: root, to },
        { admins: own, declared, version: fabric.version },
      );
      const standing = irremovableOwners(root, ownIds);
      const warnings = [
        ...objections,
        ...irremovableOwners(to, ownIds).flatMap((one) =>
          standing.includes(one) ? [] : `afterwards, ${one}`,
        ),
      ];
      const report = { file, id, digest, channel, changes: configDiff(root, to), ...signatures, warnings };
      return { proposal, client, config, root, to, objections, report };
    } catch (error) {
      throw error instanceof FileError
        ? error
        : new InvalidFileError("it would make the configuration invalid");
    }
  });
}

type Review = Awaited<ReturnType<typeof review>>;

function reviewText({
  report: { id, digest, channel, changes, signed, ignored, missing, unmet, warnings },
}: Review): string {
  return joinLines(
    listText(
      `proposal ${id} for channel ${channel}`,
      changes.length > 0 ? changes : ["changes only versions"],
    ),
    `digest: ${digest}`,
    `signed by: ${signed.join(", ") || "nobody"}${ignored > 0 ? ` (other signatures, which are not an admin's: ${ignored})` : ""}`,
    unmet.length > 0 ? listText(`not signed by: ${missing.join(", ")}`, unmet) : "it has enough signatures",
    warnings.map((warning) => `warning: ${warning}`),
  );
}

/** Returns the objections to an update, and each new consenter that the stack's orderers cannot reach. */
async function refusalsOf(
  { plan, runtime }: ConnectedStack,
  { root, to, objections, proposal }: Review,
): Promise<string[]> {
  const { hostAliases = {}, ordering } = plan.networks.fabric ?? {};
  const consenters = (config: common.ConfigGroup) => membershipIn(config)?.of(config) ?? [];
  const isOwn = (name: string, address: string) => {
    const own = ordering?.endpoints[name];
    return own !== undefined && refersTo(address, { name, ...own });
  };
  const voters = plan.services.filter(({ name }) => consenters(root).some((one) => isOwn(name, one)));
  const added = consenters(to).filter((one) => !consenters(root).includes(one));
  const checks = added.flatMap((endpoint) =>
    voters.map(async (voter) => {
      const { host, port } = parseEndpoint(endpoint);
      const own = plan.services.find(({ name }) => isOwn(name, endpoint));
      const alias = new Map(Object.entries(hostAliases)).get(host);
      try {
        if (own) return [];
        const service = await runtime.to({ ...voter, server: serverOf(plan, voter) });
        const { stdout } = await service.run(["sh", "-c", "cat /etc/hosts"]);
        if (alias && !stdout.split(/\s+/).includes(host)) throw new Error("its address is not applied yet");
        const socket = await service.dialExternal?.(alias ?? host, port);
        if (socket) await probeTls(socket, "h2");
        return [];
      } catch (error) {
        return `${voter.name} cannot reach the new consenter ${endpoint} of ${proposal.channel}: ${shortReason(error)}. Import its owner's current bundle, run pulumi up, and check the firewalls`;
      }
    }),
  );
  return [...objections, ...(await Promise.all(checks)).flat()];
}

const refuse = ({ report }: Review, reasons: readonly string[]): Outcome => ({
  report: { ...report, refused: reasons },
  notice: joinLines(listText("refused; nothing was changed", reasons)),
  status: 1,
});

export async function list(given: Stack): Promise<Outcome> {
  const directory = projectPath(given.stackRef, proposalsDirectory);
  const files = (existsSync(directory) ? readdirSync(directory) : [])
    .filter((name) => name.endsWith(".pb"))
    .sort();
  if (files.length === 0) return { report: [], text: `${directory} has no proposal\n` };
  const stack = await connect(given);
  const report = [];
  for (const file of files.map((name) => relative(".", join(directory, name)))) {
    let channel: string = "-";
    let state: string = "stale";
    let missing: readonly string[] = [];
    try {
      const proposal = readFile(stack, file);
      ({ channel } = proposal);
      const found = reviewProposal(
        proposal,
        configOf(await channelClient(stack, channel).configBlock()).root,
      );
      if (found) [state, missing] = [found.maySuffice ? "ready" : "waiting", found.missing];
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      state = `invalid: ${error.message}`;
    }
    report.push({ file, channel, state, missing });
  }
  const rows = report.map((one) => Object.values(one).map((value) => [value].flat().join(", ") || "-"));
  return { report, text: joinLines(table([["FILE", "CHANNEL", "STATE", "NOT SIGNED BY"], ...rows])) };
}

export async function show(given: Stack, file: string): Promise<Outcome> {
  const found = await review(await connect(given), file);
  return { report: found.report, text: reviewText(found) };
}

const promptFor = (admins: readonly SigningIdentity[]) => ({
  question: `Sign as ${admins.map(({ mspId }) => mspId).join(", ") || "nobody"}? Type yes:`,
  answer: "yes",
});

/** Returns the outcome that adds these admins' signatures to a proposal, and writes its file. */
function signed(
  stack: ConnectedStack,
  found: Review,
  admins: readonly SigningIdentity[],
  confirm: NonNullable<Change["confirm"]> = promptFor(admins),
): Outcome {
  const { proposal, root, report } = found;
  const mspIds = admins.map(({ mspId }) => mspId);
  const apply = async () => {
    const { envelope } = proposal;
    for (const admin of admins)
      envelope.addSignatures(
        await signAs(admin, configSignature(envelope.getConfigUpdate_asU8(), admin, randomBytes(24))),
      );
    writeProposal(report.file, proposal);
    const { to: _, ...now } = { ...report, ...reviewProposal(proposal, root) };
    const submission =
      rekeyed(root, found.to).length > 0
        ? ""
        : `, or run npx consortium proposal submit ${report.file} --stack ${stack.stackRef.stack}`;
    const next = now.maySuffice
      ? `return it to its sender${submission}`
      : `send it to ${now.missing.join(" or ")}`;
    return {
      report: now,
      text: `${report.file} is signed by ${now.signed.join(", ") || "nobody"}\nNext: ${next}\n`,
    };
  };
  return {
    report,
    change: {
      confirm,
      audit: { proposal: report.digest, channel: report.channel, mspIds },
      shared: "signature",
      apply,
    },
  };
}

/** The options of `proposal sign`. */
export interface SignOptions {
  readonly org?: readonly string[];
  readonly digest?: string;
}

export async function sign(
  given: Stack,
  file: string,
  { org: names, digest }: SignOptions,
  print: Print,
): Promise<Outcome> {
  const stack = await connect(given);
  const { organizations, ordering = [] } = stack.operations;
  const chosen = names?.map(
    (name) => selectNamed([...organizations, ...ordering], "organisation", name).mspId,
  );
  const found = await review(stack, file);
  print(reviewText(found));
  if (digest !== undefined && digest.toLowerCase() !== found.report.digest)
    return refuse(found, [
      `its digest is not ${digest}, so it is not the proposal that was reviewed. Pass all 64 digits`,
    ]);
  const admins = adminsOf(stack).filter(
    ({ mspId }) => found.report.missing.includes(mspId) && (chosen?.includes(mspId) ?? true),
  );
  if (admins.length === 0) return { report: found.report, text: "no signature of yours is missing\n" };
  const refusals = await refusalsOf(stack, found);
  if (refusals.length > 0) return refuse(found, refusals);
  const withoutTerminal = "Review it with npx consortium proposal show, and pass its digest with --digest";
  return signed(
    stack,
    found,
    admins,
    digest === undefined && { ...promptFor(admins), withoutTerminal, isRequired: true },
  );
}

export async function submit(given: Stack, file: string, print: Print): Promise<Outcome> {
  const stack = await connect(given);
  const found = await review(stack, file);
  const { client, config, root, proposal, report } = found;
  print(reviewText(found));
  const [consenter] = rekeyed(root, found.to);
  if (consenter !== undefined)
    return refuse(found, [
      `it gives the consenter ${consenter} a key that it does not use yet, which would take its vote. Sign it, and return it to that consenter's owner, whose pulumi up submits it after the restart`,
    ]);
  const isOwnMissing = adminsOf(stack).some(({ mspId }) => report.missing.includes(mspId));
  const remedy = isOwnMissing
    ? "run npx consortium proposal sign"
    : `send it to ${report.missing.join(" or ")}`;
  if (!report.maySuffice) return refuse(found, [`it lacks signatures; ${remedy}`]);
  const refusals = await refusalsOf(stack, found);
  if (refusals.length > 0) return refuse(found, refusals);
  const apply = async () => {
    // Another update may get in first, which need not make this one stale.
    for (
      let now = { config, root };
      reviewProposal(proposal, now.root);
      now = configOf(await client.configBlock())
    )
      await client.submit(now.config, `proposal ${report.id}`, proposal.envelope);
    const applied = configDiff(root, configOf(await client.configBlock()).root);
    if (report.changes.some((change) => !applied.includes(change)))
      throw new Error("another update changed the channel first, so the proposal is stale");
    return { report, text: `channel ${report.channel} is updated\n` };
  };
  const onError = (message: string) => ({
    report: { ...report, failed: message },
    notice: `${firstLine(message)}\n`,
  });
  return {
    report,
    change: {
      audit: { proposal: report.digest, channel: report.channel },
      shared: "signature",
      apply,
      onError,
    },
  };
}

/** Writes the next proposal for removing an organisation, signed by the stack's admins whose signatures count. */
export async function proposeRemoval(
  given: Stack,
  channel: string,
  mspId: string,
  print: Print,
): Promise<Outcome> {
  const stack = await connect(given);
  selectNamed(stack.operations.channels, "deployed channel", channel);
  const client = channelClient(stack, channel);
  const { root } = configOf(await client.configBlock());
  client.reader.requireProven(decidesConsentersOf(root, mspId));
  selectNamed(
    [...mspsOf(root).keys()].map((name) => ({ name })),
    `organisation in ${channel} with the MSP ID`,
    mspId,
  );
  const to = root.cloneMessage();
  removeOrganization(to, mspId);
  const update = configUpdate(channel, root, to);
  if (!update) throw new UsageError(`${mspId} is not a member of ${channel}`);
  const proposal = updateProposal(updateEnvelope(update, []));
  const file = relative(".", proposalFile(projectPath(stack.stackRef, proposalsDirectory), proposal));
  const found = await review(stack, file, withStoredSignatures(proposal, file), "this stack");
  print(reviewText(found));
  if (found.objections.length > 0) return refuse(found, found.objections);
  return signed(
    stack,
    found,
    adminsOf(stack).filter((one) => found.report.missing.includes(one.mspId)),
  );
}
