/** The interfaces through which a network type implements `init`, `verify`, `sdk`, `block`, `tx`, `certs` and `org`. See `networks.ts`. */

import type { Command, Option } from "commander";
import type { EventArguments } from "../actions/records/record-store.js";
import type { CaRotation } from "../config/ca-rotation.js";
import type { NetworkKey } from "../config/networks.js";
import { UsageError } from "../operations/errors.js";
import type { Outcome } from "../operations/outcome.js";
import { openStack } from "../operations/stack/open.js";
import { readSettings } from "../operations/stack/project.js";
import type { StackRef } from "../operations/stack/stack-ref.js";
import type { CertificateSummary } from "../protocols/formats/certificate-summary.js";
import type { BlockSource, DescribedBlock, Details, Selection } from "../protocols/ledger.js";
import type { RotationRefusal } from "../topology/changes/ca-rotation.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { CommonAnswers } from "./starter/answers.js";
import type { Starter } from "./starter/text.js";

/** A network type's part of a generic command. */
export interface CommandExtension {
  readonly key: NetworkKey;
  /** The type's name in help and messages. */
  readonly title: string;
  /** Its paragraphs of the help. */
  readonly help: string;
  /** Example command lines, without the program's name. */
  readonly examples: readonly string[];
  /** Options that apply only to this type. They must not have a default value. */
  readonly options: readonly Option[];
}

/** One question of `init`. */
export interface Question<T> {
  readonly text: string;
  /** The default for empty input and non-interactive use. Omitted if the answer is required. */
  readonly assumed?: string;
  /** Parses an answer. @throws AnswerError if the answer is invalid */
  read(response: string): T;
}

/**
 * Reads the `given` value of an option. Without one, prompts on a terminal or uses the default.
 * @throws UsageError for an invalid or missing value
 */
export type Ask = <T>(option: string, given: string | undefined, question: Question<T>) => Promise<T>;

/** A network type's part of `init`. */
export interface Initializer<Options = never> extends CommandExtension {
  /**
   * Asks the type's own questions. Returns the function that places the network once the servers are known, and that
   * throws AnswerError if they do not suit it.
   */
  prepare(options: Options, ask: Ask): Promise<(common: CommonAnswers) => Promise<Starter>>;
}

/** The options of `verify` for every network type. */
export interface CommonVerifyOptions {
  readonly write?: true;
  /** In seconds. */
  readonly deadline: number;
}

/** The result of verifying one network. */
export interface Verdict {
  /** This type's keys of the JSON report. */
  readonly report: object;
  readonly text: string;
  /** 0 if the nodes agree, 1 if they differ, 2 if some could not be queried. */
  readonly status: number;
}

/** A verification that is ready to run. */
export interface PreparedVerification {
  /** The transaction that `run` submits with `--write`: its dry-run output and its arguments for the audit log. */
  readonly transaction?: Omit<Verdict, "status"> & { readonly audit: EventArguments };
  /** @throws Error if there is no result */
  run(): Promise<Verdict>;
}

/** A network type's part of `verify`. */
export interface Verifier<Options = never> extends CommandExtension {
  /** Must not change anything. @throws UsageError */
  prepare(stackRef: StackRef, options: CommonVerifyOptions & Options): Promise<PreparedVerification>;
}

/** A network type's part of `block`, `tx` and `dashboard`. A method returns undefined if the ledger has no such block. */
export interface LedgerReader<Options = never> extends CommandExtension {
  /** What the `sender` of a transaction is. */
  readonly senders: "organisation" | "account";
  /** @param number undefined for the latest block @throws UsageError */
  block(
    stackRef: StackRef,
    number: number | undefined,
    selection: Selection,
    options: Options,
  ): Promise<DescribedBlock | undefined>;
  /** Returns the stack's ledgers, each with the options that select it. */
  ledgersOf(plan: Plan): { readonly name: string; readonly options: object }[];
  /** Runs `work` with the blocks of one node. If it fails, it may run again with another node. @throws UsageError */
  withBlocks<T>(stackRef: StackRef, options: Options, work: (source: BlockSource) => Promise<T>): Promise<T>;
  /** Returns a ledger's current members and rules. @throws UsageError */
  configuration(stackRef: StackRef, options: Options): Promise<Details>;
  /**
   * Returns the block of a transaction. Other transactions may be omitted.
   * @param id 64 hex digits in lower case @throws UsageError
   */
  blockOf(stackRef: StackRef, id: string, options: Options): Promise<DescribedBlock | undefined>;
}

/** The files that an application needs to connect to a network. */
export interface ClientBundle {
  /** The exported identity, for messages, e.g. `Shop of Org1`. */
  readonly subject: string;
  /** Identifies it in the JSON report and the audit log. Holds no secret. */
  readonly identity: EventArguments;
  /** Contents by relative path. */
  readonly files: Readonly<Record<string, string>>;
  /** The identity's certificate, if it has one: its name in the stack output `certificates`, and its file. */
  readonly certificate?: { readonly name: string; readonly path: string };
  /** The paths of the files that hold a private key. */
  readonly secrets: readonly string[];
  /** Set if the bundle holds an administrator's key: what that key can do, e.g. `govern the chain`. */
  readonly adminPowers?: string;
}

/** The certificates of a bundle. */
export interface RenewedFiles extends Required<Omit<ClientBundle, "adminPowers" | "secrets">> {
  /** Set if the application has generated its key, so that a bundle never has it. */
  readonly hasOwnKey?: boolean;
}

/** A network type's part of `sdk`. */
export interface BundleExporter<Options = never> extends CommandExtension {
  /** The key under which the type's settings list its organisations by name. */
  readonly organizationsKey: string;
  /** @throws UsageError */
  bundle(stackRef: StackRef, organization: string, options: Options): Promise<ClientBundle>;
  /** Returns the files that a renewal changes. They hold no key. @throws UsageError */
  certificates(stackRef: StackRef, organization: string, options: Options): Promise<RenewedFiles>;
}

/** The CAs that one rotation replaces. */
export interface RotatedCas {
  /** Their owner, for messages. */
  readonly owner: string;
  /** The phase in the stack file, and the last phase that an update has completed. */
  readonly written: CaRotation | undefined;
  readonly applied: CaRotation | undefined;
  /** Whether an accepted ID must be added to the written phase. The rotation then does not advance. */
  readonly isAmended?: boolean;
  /** The key of the network's settings that holds the phase. */
  readonly setting: string;
  /** Returns the value of that key for a phase. */
  valueFor(rotation: CaRotation): Promise<object>;
  refusal(rotation: CaRotation): RotationRefusal | undefined;
}

/** A row of `certs list`. */
export type ListedCertificate = CertificateSummary & {
  readonly status: string;
  /** Where its private key is. `unknown` if the state no longer has a record of it. */
  readonly custody: "state" | "signer" | "holder" | "unknown";
  /** Whether a command has exported a certificate of that key. Undefined if no server could be read. */
  readonly exported: boolean | undefined;
};

/** A network type's part of `certs`. Its `help` and `examples` are those of `rotate-ca`. */
export interface CertificateExtension extends CommandExtension {
  readonly rotateHelp: Pick<CommandExtension, "help" | "examples">;
  /** @param from files and directories with certificates that the state no longer has @throws UsageError */
  list(stackRef: StackRef, from: readonly string[]): Promise<ListedCertificate[]>;
  /** Plans new keys. Returns undefined if the type has no identity of this name. @throws UsageError */
  rotate(stackRef: StackRef, identity: string): Promise<Outcome | undefined>;
  /** @throws UsageError if the organisation is unknown, missing or not deployed */
  read(
    stackRef: StackRef,
    organization: string | undefined,
    accepted: readonly string[],
  ): Promise<RotatedCas>;
}

/** A network type's part of `org`. Each method validates first, and returns what it writes as a change. */
export interface PartnerExtension<ExportOptions = never, ImportOptions = never>
  extends Pick<CommandExtension, "key" | "title">,
    Readonly<Record<"export" | "import", Omit<CommandExtension, "key" | "title">>> {
  /** @throws UsageError */
  exportFile(
    stackRef: StackRef,
    organization: string,
    options: ExportOptions & { readonly out: string },
  ): Promise<Outcome>;
  /** @param show prints the file's content before the prompt @throws UsageError */
  importFile(
    stackRef: StackRef,
    path: string,
    options: ImportOptions & { readonly fingerprint?: string },
    show: (text: string) => void,
  ): Promise<Outcome>;
}

/** Returns a command's help: its introduction, each type's paragraphs, all examples and the exit statuses. */
export function extendedHelp(
  introduction: string,
  all: readonly CommandExtension[],
  exits: string,
  common: readonly string[] = [],
): string {
  const examples = [...common, ...all.flatMap((one) => one.examples)].map(
    (example) => `  npx consortium ${example}`,
  );
  return [
    introduction,
    ...all.map(({ title, help }) => `${title}:${help.replaceAll(/\n(?=.)/g, "\n  ")}`),
    ["Examples:", ...examples].join("\n"),
    `Exit status:${exits}`,
  ].join("\n\n");
}

/** Adds each type's options under its own heading. */
export function addExtensionOptions(command: Command, all: readonly CommandExtension[]): void {
  for (const { title, options } of all)
    for (const option of options) command.addOption(option.helpGroup(`${title} options:`));
}

/** An extension with the unvalidated settings of its network. */
type Configured<Extension> = Extension & { readonly settings: unknown };

/**
 * Returns the extensions for the networks in a stack file.
 * @throws ConfigurationError or UsageError if there is none
 */
export async function extensionsFor<Extension extends CommandExtension>(
  stackRef: StackRef,
  all: readonly Extension[],
): Promise<[Configured<Extension>, ...Configured<Extension>[]]> {
  const { raw } = readSettings(stackRef);
  const [first, ...rest] = all.flatMap((one) => (raw[one.key] ? [{ ...one, settings: raw[one.key] }] : []));
  if (first) return [first, ...rest];
  // If the file is unreadable, this reports the reason.
  (await openStack(stackRef).desired()).plan;
  const supported = all.map(({ title }) => title).join(" or ");
  throw new UsageError(`stack ${stackRef.stack} has no ${supported} network, which this command requires`);
}

/** @throws UsageError if an option of a type other than the `selected` ones is set */
export function rejectForeignOptions(
  options: object,
  all: readonly CommandExtension[],
  selected: readonly CommandExtension[],
): void {
  const titles = selected.map(({ title }) => title);
  for (const { title, options: own } of all.filter((one) => !titles.includes(one.title))) {
    const set = own.find((option) => option.attributeName() in options);
    if (set)
      throw new UsageError(`${set.long} applies only to ${title}, not to ${titles.join(" or ")}; omit it`);
  }
}

/** The option `--from` of `certs`. */
export const fromOption = [
  "--from <paths...>",
  "PEM files, state backups or directories to search for superseded certificates",
] as const;
