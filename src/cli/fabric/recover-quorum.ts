import { messageOf } from "../../runtime/ssh/errors.js";
import { ledgerVolumes } from "../../steps/fabric/ledger-volumes.js";
import { raftRules } from "../../topology/fabric/ordering/raft/quorum-rules.js";
import { hasFabric } from "../../topology/fabric/with-fabric.js";
import type { Heights } from "../../topology/quorum/rules.js";
import { type ExitStatus, UsageError } from "../cli-command.js";
import type { CommandContext, ContextCommand } from "../operations/command-context.js";
import { recordEvent } from "../operations/record-event.js";
import { resolveStack, type StackRef } from "../operations/stack-ref.js";
import { confirm } from "../output/confirm.js";

const details = `
Use this when a majority of Raft orderers have lost their data. It compares the surviving orderer with every peer and
orderer, stops all orderers, copies the survivor's volume to the others and runs pulumi up --refresh. It refuses if
another node has blocks that the survivor lacks. Never restart the replaced machines: they hold the same keys.

After an interruption, run the same command again. If Pulumi was killed, run ./consortium repair first.
See docs/guides/recover-quorum.md.

Examples:
  ./consortium recover-quorum --from orderer0.example.com --stack prod --dry-run
  ./consortium recover-quorum --from orderer0.example.com --stack prod

Exit status: 0 recovered, 1 refused, 2 invalid usage or a step failed.`;

interface Options {
  readonly from: string;
  readonly ignorePeer?: readonly string[];
  readonly stack?: string;
  readonly file?: string;
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** The `--json` output. */
export interface RecoveryReport {
  readonly stack: string;
  readonly from: string;
  /** The survivor's heights by channel. */
  readonly heights: Heights;
  /** Orderers that get a copy of its volume. */
  readonly rebuilt: readonly string[];
  readonly refused: readonly string[];
  readonly done: boolean;
}

export const recoverQuorum: ContextCommand = {
  register(program, finish, atSite) {
    program
      .command("recover-quorum")
      .summary("Rebuild a lost Raft quorum from a surviving orderer")
      .description("Rebuild a lost Raft quorum from a surviving orderer, without forking the chain.")
      .requiredOption("--from <orderer>", "the orderer whose data is copied")
      .option(
        "--ignore-peer <peer...>",
        "do not compare with these peers; blocks that only they have are lost",
      )
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--dry-run", "compare the ledgers and show the steps without changing anything")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (options: Options) => {
        const place = await resolveStack(options);
        const status = await atSite(place, (context) => execute(options, context, place));
        if (status !== 0) finish(status);
      });
  },
};

async function execute(options: Options, context: CommandContext, place: StackRef): Promise<ExitStatus> {
  const { from, ignorePeer = [] } = options;
  const { plan } = context;
  const { stack } = place;
  const logProgress = (...lines: string[]) => process.stderr.write(`${lines.join("\n  ")}\n`);
  const end = (status: ExitStatus, found: Partial<RecoveryReport>) => {
    const { heights = {}, rebuilt = [], refused = [], done = false } = found;
    const report: RecoveryReport = { stack, from, heights, rebuilt, refused, done };
    if (refused.length > 0) logProgress(`stack ${stack}: recovery refused, nothing was changed`, ...refused);
    if (options.json) process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
    return status;
  };
  const quorum = plan.quorums.find(({ kind }) => kind === raftRules.kind);
  if (!quorum || !hasFabric(plan))
    return end(1, {
      refused: ['only Fabric on Raft is supported. See "Kafka and BFT" in docs/guides/recover-quorum.md'],
    });
  const volumes = ledgerVolumes(plan);
  requireOneOf("--from", from, volumes.orderers);
  for (const peer of ignorePeer) requireOneOf("--ignore-peer", peer, volumes.peers);
  const peers = volumes.peers.filter(({ name }) => !ignorePeer.includes(name));
  const channels = plan.networks.fabric.channels.map(({ name }) => name);
  const run = { recovery: { ...volumes, peers, from, channels }, quorum, context, place };

  // Loaded on demand, so that other commands do not load Fabric's protocol.
  const { planRecovery, recover } = await import("./recovery/run.js");
  const found = await planRecovery(run);
  if (found.refused.length > 0) return end(1, found);
  logProgress(
    `stack ${stack}: recover the quorum from ${from}`,
    ...Object.entries(found.heights).map(([channel, height]) => `channel ${channel}: height ${height}`),
    ...(found.rebuilt.length > 0
      ? ["stop all orderers", `copy its volume to ${found.rebuilt.join(", ")}`]
      : []),
    "run pulumi up --refresh",
  );
  if (options.dryRun) return end(0, found);
  if (
    !options.yes &&
    !(await confirm("Replaced machines must never start again. Continue? Type yes:", "yes"))
  )
    return 1;
  await recordEvent(place, { verb: "recover-quorum", arguments: { from, ignorePeer } }, async () => {
    await recover(run, found).catch((error: unknown) => {
      throw new UsageError(
        `${messageOf(error)}\nThe recovery is not finished. Fix the cause and run it again.`,
      );
    });
    return 0;
  });
  logProgress("the orderer quorum is restored");
  return end(0, { ...found, done: true });
}

function requireOneOf(option: string, value: string, nodes: readonly { readonly name: string }[]): void {
  const names = nodes.map(({ name }) => name);
  if (!names.includes(value)) throw new UsageError(`${option} ${value}: use one of ${names.join(", ")}`);
}
