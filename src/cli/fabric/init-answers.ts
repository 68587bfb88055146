import { existsSync, statSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import { renderFindings } from "../../config/findings.js";
import { readStackFile } from "../../config/load.js";
import { readServers } from "../../config/servers.js";
import {
  AnswerError,
  type Answers,
  parseDomain,
  parseOrganizations,
  parseServers,
  type StarterServers,
} from "../../topology/fabric/starter/answers.js";
import { UsageError } from "../cli-command.js";
import { createPrompt } from "../output/prompt.js";

/** Options of `init`. On a terminal, the command prompts for missing values. */
export interface InitOptions {
  /** Default: Raft. */
  readonly topology?: Answers["topology"];
  readonly tier?: Answers["tier"];
  readonly data?: Answers["data"];
  readonly domain?: string;
  readonly organizations?: string;
  readonly servers?: string;
  readonly user?: string;
  readonly out?: string;
  readonly scan?: true;
  readonly force?: true;
  readonly dryRun?: true;
}

/** Prompts the user and returns the input. Empty input selects the default. */
export type Prompt = (question: string) => Promise<string>;

/** The options for which `init` can prompt. */
type AnswerOption = "out" | "tier" | "data" | "domain" | "organizations" | "servers";

/** One question of `init`. */
interface Question<T> {
  readonly text: string;
  /** The default for empty input and non-interactive use. Omitted if the answer is required. */
  readonly assumed?: string;
  /** Parses an answer. @throws AnswerError if the answer is invalid */
  read(response: string): T;
}

const tiers = ["trial", "economy", "production"] as const;
const dataPolicies = ["keep", "delete"] as const;

/** The answers from options and questions, and the file to write. */
export interface InitAnswers {
  readonly answers: Answers;
  readonly out: string;
}

/**
 * Takes the answers from the options and prompts for the rest if there is a terminal.
 * @throws UsageError for an invalid option, or for a missing one without a terminal
 */
export async function collectAnswers(options: InitOptions, query: Prompt | undefined): Promise<InitAnswers> {
  const settle = <T>(name: AnswerOption, question: Question<T>) =>
    resolveAnswer(`--${name}`, options[name], question, query);
  const outQuestion: Question<string> = {
    text: "Output file (Pulumi.<stack>.yaml)",
    read: (response) => requireNewFile(stackFile(response), options.force ? "replace" : "keep"),
  };
  // A dry run writes nothing, so it needs a file name only for the comments in its output.
  const out =
    options.dryRun && options.out === undefined ? "Pulumi.new.yaml" : await settle("out", outQuestion);
  const tier = await settle("tier", {
    text: `Tier (${tiers.join(", ")})`,
    assumed: "trial",
    read: oneOf(tiers),
  });
  const data = await settle("data", {
    text: "Data on pulumi destroy (keep, delete)",
    assumed: tier === "trial" ? "delete" : "keep",
    read: oneOf(dataPolicies),
  });
  const domain = await settle("domain", {
    text: "Domain of the ordering service",
    assumed: "example.com",
    read: parseDomain,
  });
  const organizations = await settle("organizations", {
    text: "Organisations (comma-separated NAME or NAME=DOMAIN:PEERS)",
    assumed: "Org1,Org2",
    read: (response) => parseOrganizations(response, domain),
  });
  const servers = await settle("servers", {
    text: "Servers (a count, comma-separated addresses or an inventory file)",
    read: (response) => readStarterServers(response, out),
  });
  const { topology = "raft", user } = options;
  const responses = { topology, tier, data, domain, organizations, servers };
  return { out, answers: user === undefined || user === "root" ? responses : { ...responses, user } };
}

/** Opens a prompt on the terminal that writes to stderr. The caller must close it. */
export function openTerminalPrompt(): { readonly query: Prompt; close(): void } {
  const lines = createPrompt();
  const ended = new AbortController();
  lines.on("close", () => ended.abort());
  return {
    query: (question) =>
      lines.question(question, { signal: ended.signal }).catch(() => {
        throw new UsageError("the prompt was closed without an answer; nothing was written");
      }),
    close: () => lines.close(),
  };
}

async function resolveAnswer<T>(
  option: string,
  given: string | undefined,
  { text, assumed, read }: Question<T>,
  query: Prompt | undefined,
): Promise<T> {
  if (given !== undefined) return asUsageError(() => read(given), `${option}: `);
  if (!query) {
    if (assumed === undefined)
      throw new UsageError(`${option} is required in non-interactive mode; see ./consortium init --help`);
    return read(assumed);
  }
  for (;;) {
    const response = (await query(`${text}${assumed === undefined ? "" : ` [${assumed}]`}: `)).trim();
    try {
      if (response !== "" || assumed !== undefined) return read(response === "" ? (assumed ?? "") : response);
    } catch (error) {
      if (!(error instanceof AnswerError)) throw error;
      process.stderr.write(`  ${error.message}\n`);
    }
  }
}

/** Runs `work` and rethrows an AnswerError as a UsageError whose message starts with `prefix`. */
export function asUsageError<T>(work: () => T, prefix = ""): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof AnswerError ? new UsageError(prefix + error.message) : error;
  }
}

function stackFile(response: string): string {
  if (!/(^|\/)Pulumi\.[A-Za-z0-9][A-Za-z0-9_.-]*\.yaml$/.test(response))
    throw new AnswerError(`${response}: the file name must be Pulumi.<stack>.yaml, e.g. Pulumi.demo.yaml`);
  const folder = dirname(resolve(response));
  if (!existsSync(folder) || !statSync(folder).isDirectory())
    throw new AnswerError(`${folder}: no such directory`);
  return response;
}

/** Rejects an existing file before any other prompt. The file is checked again when it is written. */
function requireNewFile(file: string, existing: "keep" | "replace"): string {
  if (existing === "keep" && existsSync(file))
    throw new AnswerError(`${file} already exists; choose another file or overwrite it with --force`);
  return file;
}

function oneOf<const T extends string>(allowed: readonly T[]): (response: string) => T {
  return (response) => {
    const found = allowed.find((one) => one === response);
    if (found === undefined) throw new AnswerError(`${response}: choose from ${allowed.join(", ")}`);
    return found;
  };
}

/** Reads the servers from a count, a list of addresses or an inventory file. Rejects an invalid inventory. */
function readStarterServers(response: string, out: string): StarterServers {
  const listed = parseServers(response);
  if (listed) return { kind: "listed", servers: listed };
  if (!existsSync(response))
    throw new AnswerError(`${response}: not a number, a list of addresses or an existing file`);
  // The Pulumi program resolves the path against the project directory.
  const { directory } = readStackFile(out);
  const path = relative(directory, resolve(response));
  const { value, findings } = readServers({ inventory: path }, directory);
  if (findings.length > 0) throw new AnswerError(`the inventory has errors\n${renderFindings(findings)}`);
  const memory = Object.entries(value ?? {}).map(([name, server]) => [
    name,
    Math.floor(server.memory / 1024 ** 2),
  ]);
  return { kind: "inventory", path, memoryMiB: Object.fromEntries(memory) as Record<string, number> };
}
