import { relative } from "node:path";
import type { EventArguments } from "../actions/records/record-store.js";
import type { Risk } from "../actions/risks.js";
import { quote } from "../runtime/ssh/quote.js";
import type { StateExport } from "../state/export.js";
import type { Journal, JournalEntry, StoredEntry, UpdateMode } from "../state/journal.js";
import type { OperationKind, PhaseName } from "../state/phases.js";
import type { CommandContext, LeaseScope } from "./command-context.js";
import type { Change, Outcome } from "./outcome.js";
import type { StackRef } from "./stack/stack-ref.js";

/** An operation: a change that is not desired state, such as a restart or a restore. `runner.ts` runs it. */
export interface Operation<Args, Facts = never> {
  /** Its row in the table of phases, and its name in the journal and in the lease. */
  readonly kind: OperationKind;
  /** Changes nothing. Runs before the confirmation, and again under the lease. */
  plan(request: OperationRequest<Facts>, args: Args): Promise<Assessment | (Assessment & Procedure<Facts>)>;
}

/** The three parts of an operation. */
interface OperationParts<Kind extends OperationKind, Args, Facts, Observed> {
  /** Reads the state and the network. @throws Refused if a prerequisite of further reads is missing */
  observe(request: OperationRequest<Facts>, args: Args): Promise<Observed>;
  /** Decides, without reading anything. */
  refusals?(observed: Observed): readonly Refusal[];
  /** Lists the phases, or says that there is nothing to do. */
  procedure(
    observed: Observed,
    request: OperationRequest<Facts>,
  ): NoInfer<Procedure<Facts, Kind>> | NothingToDo;
}

/** An operation with its decision, which can be tested without a network. */
export interface DefinedOperation<Args, Facts, Observed> extends Operation<Args, Facts> {
  refusals(observed: Observed): readonly Refusal[];
}

export function operation<Kind extends OperationKind, Args, Observed, Facts = never>(
  kind: Kind,
  { observe, refusals = () => [], procedure }: OperationParts<Kind, Args, Facts, Observed>,
): DefinedOperation<Args, Facts, Observed> {
  return {
    kind,
    refusals,
    async plan(request, args) {
      try {
        const observed = await observe(request, args);
        return { ...procedure(observed, request), refusals: refusals(observed) };
      } catch (error) {
        if (error instanceof Refused) return error.assessment;
        throw error;
      }
    },
  };
}

/** The result of an operation's `observe` function. */
export type ObservedBy<Observe extends (...args: never[]) => unknown> = Awaited<ReturnType<Observe>>;

/** Ends an observation. No ID overrides it, because the operation has no procedure. */
export class Refused extends Error {
  readonly assessment: Assessment;

  /** @param report the operation's fields of the `--json` output */
  constructor(refusals: Refusal | readonly Refusal[], report?: object) {
    super("the operation is refused");
    this.assessment = { refusals: [refusals].flat(), ...(report && { report }) };
  }
}

/** What an operation is planned with. */
export interface OperationRequest<Facts = never> {
  /** Its reads of the state return the one that the runner has read. Use it until a phase changes the state. */
  readonly observed: StackRef;
  readonly stackRef: StackRef;
  readonly context: CommandContext;
  readonly journal: Journal;
  /** The entry of an earlier run. */
  readonly earlier: JournalEntry<Facts> | undefined;
  /** The IDs of `--accept`. */
  readonly accepted: readonly string[];
  /** Runs a slow check of something that the confirmation prompt cannot outdate, such as a backup, only once. */
  once<T>(key: string, check: () => Promise<T>): Promise<T>;
}

/** A reason not to start. A plain text includes its remedy. */
export type Refusal =
  | string
  | {
      readonly message: string;
      /** The ID that turns it into a warning. */
      readonly accept?: Risk | `${"unread-ledger" | "empty-start"}:${string}` | undefined;
      /** The command that removes it. */
      readonly next?: string | undefined;
    };

/** The plan of an operation that is refused, or has nothing to do. */
export interface Assessment {
  /** What the operation would do, in lines without newlines. */
  readonly intent?: readonly string[];
  readonly refusals?: readonly Refusal[];
  /** Its own fields of the `--json` output. The phases may update them. */
  readonly report?: object;
}

type NothingToDo = Omit<Assessment, "refusals"> & { readonly phases?: never };

/** The plan of an operation with its changes. */
export interface Procedure<Facts = never, Kind extends OperationKind = OperationKind>
  extends Omit<Assessment, "refusals">,
    Pick<Change, "confirm" | "auditName"> {
  /** What the operator confirms, for the audit log. The runner refuses if it differs under the lease. */
  readonly audit: EventArguments;
  readonly lease: LeaseScope;
  readonly phases: readonly OperationPhase<PhaseName<Kind>, Facts>[];
  /** The phase at which an earlier run is resumed. Default: the first. */
  readonly resumeAt?: PhaseName | undefined;
  /** Set if an interruption leaves a state that other commands must not touch. */
  readonly journal?: {
    /** The arguments of `npx consortium` that continue the operation. */
    readonly command: string;
    readonly facts: Facts;
    /** The entry after the last phase. Default: it is removed. */
    readonly remains?: Pick<OperationPhase<PhaseName<Kind>>, "name" | "command"> | undefined;
    /** The entries of other operations that return when it is removed. */
    readonly resumes?: readonly StoredEntry[] | undefined;
  };
  /** The state whose signers must respond, or false. Default: the current one if a phase has `update`, or else none. */
  readonly signsWith?: StateExport | false;
  /** Makes the runner decrypt the state that it reads under the lease. The operation must not print or store that. */
  readonly readsSecrets?: boolean;
  /** The kinds of entry that it removes: with its first entry, or else after its last phase. */
  readonly ends?: readonly OperationKind[];
  /** The command to run if the cause of a failure cannot be fixed. */
  readonly alternative?: string | undefined;
  /** Runs after the lease is released. `first` is a command that must precede the one in the journal. */
  finish?(): Promise<Pick<Outcome, "text" | "notice" | "status"> & { readonly first?: string }>;
}

/** A step of an operation. */
export interface OperationPhase<Name = PhaseName, Facts = never> {
  readonly name: Name;
  /** Replaces the journal's `command` during this phase. */
  readonly command?: string;
  /** Replaces the journal's `facts` during this phase. */
  readonly facts?: Facts;
  /** A change of the state that is stored together with the phase's entry, and therefore exactly once. */
  edit?(state: StateExport): StateExport;
  /** Returns the mode of the `pulumi up` that `run` starts. */
  update?(): Promise<Omit<UpdateMode, "host" | "pid">>;
  /** Must be safe to repeat after a kill at any point. @param signal aborted when the lease ends */
  run?(signal: AbortSignal): Promise<unknown>;
}

/** The lease of a recovery, which needs no majority. */
export const reachableQuorums: LeaseScope = { services: [], others: "all" };

/** Returns the command line for these arguments. */
export const cliCommand = ({ stack, configFile }: Pick<StackRef, "stack" | "configFile">, args: string) =>
  `npx consortium ${args} --stack ${stack}${configFile === undefined ? "" : ` --config-file ${quote(relative(".", configFile))}`}`;

/** Returns the entry that `--abandon` removes. @throws Refused if there is none */
export function requireUnfinished<Facts>(earlier: JournalEntry<Facts> | undefined): JournalEntry<Facts> {
  if (!earlier) throw new Refused("no such operation is unfinished");
  return earlier;
}

/** Returns the procedure that removes an operation's entry without finishing it. Its phases may clean up. */
export function abandonment(kind: OperationKind, { phase }: JournalEntry, stackRef: StackRef) {
  return {
    intent: [`stack ${stackRef.stack}: give up ${kind} in phase ${phase}`],
    audit: { abandon: true },
    lease: reachableQuorums,
    phases: [],
    ends: [kind],
    finish: async () => ({
      text: `Next: ${cliCommand(stackRef, "status")}, which names the remaining commands\n`,
    }),
  };
}

/** Adds `--abandon` to an operation that needs no clean-up. */
export function abandonable<Args, Facts, Observed>(
  main: DefinedOperation<Args, Facts, Observed>,
): DefinedOperation<Args & { readonly abandon?: true }, Facts, Observed> {
  const abandon = operation(main.kind, {
    observe: async ({ earlier }: OperationRequest<Facts>) => requireUnfinished(earlier),
    procedure: (earlier, { stackRef }) => abandonment(main.kind, earlier, stackRef),
  });
  return { ...main, plan: (request, args) => (args.abandon ? abandon : main).plan(request, args) };
}
