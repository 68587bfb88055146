import { expect } from "vitest";
import type { Owner } from "../../../dev/lab/partners/owner.js";
import type { Operations } from "../../../src/actions/fabric/specs.js";
import type { RaftStatus } from "../../../src/topology/fabric/health/status/raft.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import type { InterruptedRun, InterruptOptions } from "../../faults/interrupt.js";
import type { ScenarioContext } from "../../faults/scenario.js";
import type { Credentials } from "../../faults/scenarios/revoked.js";
import { pickRandom } from "../../faults/seeded-random.js";
import type { ChannelClient } from "./client.js";
import type { Environment } from "./environment.js";

export const channels = ["mychannel", "trade"];
export const peers = ["peer0.org1.example.com", "peer0.org3.example.com", "peer0.org5.example.com"];
export const orderers = ["orderer0.example.com", "orderer1.example.com", "orderer2.example.com"];

/** What stages record for later ones. */
interface History {
  partner?: { readonly owner: Owner; readonly operations: Operations };
  /** `begun` is in milliseconds. */
  backup?: { readonly begun: number; readonly stackFile: string };
  /** The name of Org5's CA after its rotation. */
  rotatedCa?: string;
  /** The credentials from before the CA rotation. */
  retired?: readonly Credentials[];
  /** Credentials that every peer must deny after each further stage. */
  readonly denied: Credentials[];
  /** Set once keys have changed after the backup. */
  isBackupDue?: true;
  /** The period whose transactions a restore has given up, in milliseconds. */
  discarded?: readonly [from: number, to: number];
}

/** The network that all stages share. */
export interface Network extends Environment {
  readonly seed: number;
  readonly clients: readonly ChannelClient[];
  readonly history: History;
}

/** It includes the context of a fault scenario, so that a stage can call the scenarios' steps. */
export type StageContext = Network & ScenarioContext;

/** One event in the network's life. It must leave the network healthy; `runStage` checks that. */
export interface Stage {
  readonly name: string;
  /**
   * `none`: the topology makes an outage avoidable, so no command may announce one.
   * `intended`: the stage takes the channels down. Default: an outage is allowed only if it was announced.
   */
  readonly outage?: "none" | "intended";
  /** Set if only `npm run test:full` has the time for it. No other stage may depend on it. */
  readonly isFullOnly?: true;
  /** Set if a ledger is rebuilt: the transactions of all earlier stages are then read again. */
  readonly audit?: "all";
  /** Set for a phase of an operation that the next stage continues. Only the last phase checks changes, drift and `status`. */
  readonly isContinued?: boolean;
  /** Set to check for pending changes and drift in every run. Default: only in `npm run test:full`. */
  readonly convergence?: "always";
  run(context: StageContext): Promise<void>;
}

/** Returns the report and exit status of `npx consortium status`. */
export async function status({ stack }: Pick<Network, "stack">) {
  const { code, stdout } = await stack.tryConsortium("status");
  return { code, ...(JSON.parse(stdout) as StatusReport & { readonly raft?: RaftStatus }) };
}

/** Kills a command at one of these lines, which the seed chooses. @throws Error unless the signal ended it */
export async function killAtOneOf(
  { chance, findings }: StageContext,
  lines: readonly RegExp[],
  command: (options: InterruptOptions) => Promise<InterruptedRun>,
): Promise<void> {
  const chosen = pickRandom(chance, lines);
  const { at, code, text } = await command({ when: (line) => chosen.test(line), delayMs: 0, how: "kill" });
  expect({ at, code }, `not killed at ${chosen}\n${text.slice(-3000)}`).toEqual({
    at: expect.any(String),
    code: null,
  });
  findings.note(`killed at: ${at}`);
}
