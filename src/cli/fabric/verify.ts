import { Option } from "commander";
import type { ChannelReading, PeerReading } from "../../actions/fabric/chaincode/verification.js";
import type { OperatedChannel } from "../../actions/fabric/specs.js";
import { UsageError } from "../../operations/errors.js";
import {
  asCaller,
  type Caller,
  type CallerOptions,
  membersOf,
  selectChaincodeCaller,
  selectChannels,
  selectNamed,
} from "../../operations/fabric/caller.js";
import { readOperations } from "../../operations/fabric/operations.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { Deadline, poll } from "../../runtime/poll.js";
import type { Call } from "../../topology/fabric/state/specs.js";
import type { Verdict, Verifier } from "../command-extension.js";

const help = `
Compares the blocks, their validation results, and the response to each chaincode's \`check\`, on all peers. Each
peer is queried through a server of its own organisation, with a client identity of that organisation.

--write submits the first \`check\` of each channel as a transaction. It is endorsed, ordered and committed, and changes
no state. A check that would write is not submitted.`;

/** The result of verifying one channel. */
export interface ChannelReport extends ChannelReading {
  readonly channel: string;
  /** The test transaction of `--write`. */
  readonly transaction?: { readonly chaincode: string; readonly id: string; readonly block: number };
}

/** `verify` for a Fabric network. */
export const fabricVerifier: Verifier<Omit<CallerOptions, "peer"> & { readonly chaincode?: string }> = {
  key: "fabric",
  title: "Fabric",
  help,
  examples: [
    "ledger verify --stack dev",
    "ledger verify --stack dev --write --org Org1 --channel mychannel --json",
  ],
  options: [
    new Option("--channel <name>", "verify only this channel"),
    new Option("--chaincode <name>", "run only this chaincode's check"),
    new Option(
      "--org <name>",
      "verify only this organisation's channels, and --write for it (default: a channel's only one)",
    ),
    new Option(
      "--user <name>",
      "the identity for --write (default: the organisation's only user, or Admin if it has none)",
    ),
  ],
  async prepare(stackRef, options) {
    const operations = await readOperations(stackRef);
    const { stack } = operations;
    if (options.org !== undefined) selectNamed(operations.organizations, "organisation", options.org);
    const channels = withChaincode(selectChannels(operations, options), options.chaincode);
    const tests = options.write ? channels.flatMap(testTransactionOf) : [];
    if (options.write && tests.length === 0)
      throw new UsageError(
        "--write needs a chaincode with a `check`. Set one, e.g. check: { function: ReadAsset, args: [asset1] }, and run pulumi up",
      );
    const submissions = tests.map((test) => ({
      test,
      caller: selectChaincodeCaller(operations, selectNamed(channels, "channel", test.channel), options),
    }));
    const run = async () => {
      // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
      const { readChannel } = await import("../../actions/fabric/chaincode/verification.js");
      const session = { operations, deadlineSeconds: options.deadline };
      const reports: ChannelReport[] = [];
      for (const channel of channels) {
        const own = submissions.find(({ test }) => test.channel === channel.name);
        const written = own && {
          transaction: await submitTest(own.caller, own.test, options.deadline),
        };
        const read = await readChannel(session, channel, membersOf(operations, channel));
        reports.push({ channel: channel.name, ...written, ...read });
      }
      return channelsVerdict(stack, reports);
    };
    const text = joinLines(
      tests.map((one) => `stack ${stack}: submit ${one.function} of ${one.chaincode} on ${one.channel}`),
    );
    const audit = { channels: tests.map(({ channel }) => channel) };
    return { transaction: { report: { stack, channels: tests }, text, audit }, run };
  },
};

function withChaincode(
  channels: readonly OperatedChannel[],
  name: string | undefined,
): readonly OperatedChannel[] {
  if (name === undefined) return channels;
  selectNamed(
    channels.flatMap(({ chaincodes }) => chaincodes),
    "chaincode",
    name,
  );
  return channels
    .map((channel) => ({ ...channel, chaincodes: channel.chaincodes.filter((one) => one.name === name) }))
    .filter(({ chaincodes }) => chaincodes.length > 0);
}

type TestTransaction = Call & { readonly channel: string; readonly chaincode: string };

function testTransactionOf({ name: channel, chaincodes }: OperatedChannel): TestTransaction[] {
  return chaincodes
    .flatMap(({ name, check }) => (check ? [{ channel, chaincode: name, ...check }] : []))
    .slice(0, 1);
}

/**
 * Commits a check. It is read-only, so it is repeated after a read conflict, and while the peers of a new channel have
 * not discovered each other. @throws UsageError
 */
function submitTest(caller: Caller, test: TestTransaction, seconds: number) {
  const deadline = new Deadline(Math.min(seconds, 60));
  return asCaller(caller, async (client, target) => {
    const outcome = await poll(
      { pauseMs: 1000 },
      () => client.submit(target, { ...test, readOnly: true }, []),
      (one) =>
        deadline.left === 0 ||
        ("failure" in one ? /chaincode response/.test(one.reason) : !/CONFLICT/.test(one.status)),
    );
    const what = `the test transaction ${test.function} of ${test.chaincode} failed`;
    if ("failure" in outcome) throw client.error(what, outcome.reason);
    if (outcome.status !== "VALID") throw client.error(what, outcome.status);
    return { chaincode: test.chaincode, id: outcome.transactionId, block: outcome.block };
  });
}

/** Returns the ways in which a channel's peers differ. */
function differences({ block, readings, disagreement }: ChannelReport): string[] {
  const current = readings.filter(({ hash }) => hash !== undefined);
  const behind = readings.filter(({ hash }) => hash === undefined).map(({ peer }) => peer);
  const differ = (read: (reading: PeerReading) => string | undefined) =>
    new Set(current.flatMap((one) => read(one) ?? [])).size > 1;
  return [
    ...(differ(({ hash }) => hash) ? [`block ${block} has different hashes`] : []),
    ...(disagreement ? [disagreement] : []),
    ...(behind.length > 0 ? [`block ${block} is missing on ${behind.join(", ")}`] : []),
    ...[...new Set(current.flatMap(({ responses }) => Object.keys(responses)))]
      .filter((name) => differ(({ responses }) => responses[name]))
      .map((name) => `the check of ${name} has different responses`),
  ];
}

/** Evaluates and formats the readings. */
export function channelsVerdict(stack: string, channels: readonly ChannelReport[]): Verdict {
  const shortened = (text = "-") => (text.length > 32 ? `${text.slice(0, 31)}…` : text);
  const texts = channels.map((report) => {
    const { channel, transaction, block, readings } = report;
    const checked = [...new Set(readings.flatMap(({ responses }) => Object.keys(responses)))];
    const problems = differences(report);
    return joinLines(
      `channel ${channel} of stack ${stack}`,
      transaction !== undefined &&
        `committed a transaction of ${transaction.chaincode} in block ${transaction.block}`,
      table([
        ["ORGANISATION", "PEER", "HEIGHT", `HASH OF BLOCK ${block}`, ...checked],
        ...readings.map(({ organization, peer, height, hash, responses }) => [
          organization,
          peer,
          String(height),
          hash?.slice(0, 16) ?? "-",
          ...checked.map((name) => shortened(responses[name])),
        ]),
      ]),
      readings.flatMap(({ peer, denied = [] }) =>
        denied.map((name) => `not checked: ${name} on ${peer}, because a policy or an ACL denies the call`),
      ),
      problems.length === 0
        ? `all ${readings.length} peers agree`
        : `the peers do not agree: ${problems.join("; ")}. For details, run: npx consortium status --stack ${stack}`,
    );
  });
  const status = channels.some((one) => differences(one).length > 0) ? 1 : 0;
  return { report: { stack, channels }, text: texts.join("\n"), status };
}
