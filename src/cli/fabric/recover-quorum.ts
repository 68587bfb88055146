import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import { setPartnerOverride } from "../../actions/partners.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { resourcesOf } from "../../state/export.js";
import { sharedOrdering } from "../../topology/fabric/history/known-channels.js";
import { raftRules } from "../../topology/fabric/ordering/raft/quorum-rules.js";
import { hasFabric } from "../../topology/fabric/types.js";
import type { Heights } from "../../topology/quorum/rules.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand } from "../command.js";
import { stackToRepair } from "../operations/command-context.js";
import { partnerHeightOption, partnerHeightRefusals } from "../operations/partner-heights.js";
import { requireDeployedSources } from "../operations/pending-builds.js";
import { exportState } from "../operations/stack-ref.js";

const details = `
Use this command when a majority of the Raft orderers have lost their data. It does the following:

  1. Compares the surviving orderer's ledger with the ledgers of all other orderers and peers. The command fails if
     another node has blocks that the surviving orderer lacks.
  2. Stops all orderers.
  3. Copies the surviving orderer's volume to the other orderers.
  4. Runs pulumi up --refresh.

If you replaced a failed server, never start the old server again. It has the same orderer keys as its replacement.

If the command is interrupted, run it again. If Pulumi was killed, run npx consortium repair first.
See docs/guides/recover-quorum.md.

Examples:
  npx consortium recover-quorum --from orderer0.example.com --stack prod --dry-run
  npx consortium recover-quorum --from orderer0.example.com --stack prod

Exit status:
  0  the quorum was recovered
  1  a precondition failed
  2  invalid usage, or a recovery step failed`;

interface Options {
  readonly from: string;
  readonly partnerHeight?: Heights;
  readonly ignorePeer?: readonly string[];
}

/** The `--json` output. */
export interface RecoveryReport {
  readonly stack: string;
  readonly from: string;
  /** The survivor's heights by channel. */
  readonly heights: Heights;
  /** Orderers that get a copy of the survivor's volume. */
  readonly rebuilt: readonly string[];
  readonly refused: readonly string[];
  readonly done: boolean;
}

export const recoverQuorum: CliCommand<Options> = {
  name: "recover-quorum",
  summary: "Rebuild a lost Raft quorum from a surviving orderer",
  description: "Rebuild a lost Raft quorum from a surviving orderer, without forking the chain.",
  details,
  needs: "connections",
  configure: (command) =>
    command
      .requiredOption("--from <orderer>", "the surviving orderer to copy the data from")
      .option(
        "--ignore-peer <peer...>",
        "exclude these peers from the ledger comparison; blocks that exist only on these peers are lost",
      )
      .addOption(partnerHeightOption()),
  dryRun: "compare the ledgers and show the steps without changing anything",
  json: "print the result as JSON; progress goes to stderr",
  async run({ stackRef, context, options: { from, ignorePeer = [], partnerHeight } }) {
    const { plan } = context;
    const { stack } = stackRef;
    const logLines = (...lines: string[]) => logProgress(lines.join("\n  "));
    const outcome = ({ heights = {}, rebuilt = [], refused = [], done = false }: Partial<RecoveryReport>) => {
      const report: RecoveryReport = { stack, from, heights, rebuilt, refused, done };
      if (refused.length > 0) logLines(`stack ${stack}: recovery refused, nothing was changed`, ...refused);
      return { report, status: refused.length > 0 ? 1 : 0 };
    };
    const quorum = plan.quorums.find(({ kind }) => kind === raftRules.kind);
    if (!quorum || !hasFabric(plan))
      return outcome({
        refused: ['only Fabric on Raft is supported. See "Kafka and BFT" in docs/guides/recover-quorum.md'],
      });
    await requireDeployedSources(stackRef);
    const updated = await stackToRepair(stackRef, context);
    const volumes = ledgerVolumes(plan);
    requireOneOf("--from", from, volumes.orderers);
    for (const peer of ignorePeer) requireOneOf("--ignore-peer", peer, volumes.peers);
    const peers = volumes.peers.filter(({ name }) => !ignorePeer.includes(name));
    const channels = plan.networks.fabric.channels.map(({ name }) => name);
    const run = { recovery: { ...volumes, peers, from, channels }, quorum, context, stackRef: updated };

    // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
    const { planRecovery, recover } = await import("./recovery/run.js");
    const found = await planRecovery(run);
    if (found.refused.length > 0) return outcome(found);
    const shared = sharedOrdering(plan, resourcesOf(await exportState(stackRef)));
    const forks = partnerHeightRefusals(shared, found.heights, partnerHeight);
    if (forks.length > 0) return outcome({ ...found, refused: forks });
    logLines(
      `stack ${stack}: recover the quorum from ${from}`,
      ...Object.entries(found.heights).map(([channel, height]) => `channel ${channel}: height ${height}`),
      ...(found.rebuilt.length > 0
        ? ["stop all orderers", `copy the volume of ${from} to ${found.rebuilt.join(", ")}`]
        : []),
      "run pulumi up --refresh",
    );
    const change: Change = {
      confirm: {
        question: "If you replaced a server, never start the old one again. Type yes to continue:",
        answer: "yes",
      },
      audit: { from, ignorePeer },
      async apply(withLease) {
        setPartnerOverride(plan.stack);
        await recover(run, found, withLease).catch((error: unknown) => {
          throw new UsageError(
            `${messageOf(error)}\nThe recovery is not finished. Fix the cause and run the command again.`,
          );
        });
        logProgress("the orderer quorum is restored");
        return outcome({ ...found, done: true });
      },
    };
    return { ...outcome(found), change };
  },
};

function requireOneOf(option: string, value: string, nodes: readonly { readonly name: string }[]): void {
  const names = nodes.map(({ name }) => name);
  if (!names.includes(value)) throw new UsageError(`${option} ${value}: use one of ${names.join(", ")}`);
}
