import { existsSync, statSync } from "node:fs";
import { userInfo } from "node:os";
import { join, relative, resolve } from "node:path";
import { dataPolicy, tier as tierSchema } from "../../config/enums.js";
import { renderFindings } from "../../config/findings.js";
import { mirror } from "../../config/images-schema.js";
import { readStackFile } from "../../config/load.js";
import { localSshSettings, user as userSchema } from "../../config/server-schema.js";
import { readServers } from "../../config/servers.js";
import { stackNameFindings } from "../../config/stack-name.js";
import { UsageError } from "../../operations/errors.js";
import { type Ask, type Question, rejectForeignOptions } from "../command-extension.js";
import { initializers } from "../networks.js";
import { createPrompt } from "../output/prompt.js";
import {
  AnswerError,
  type CommonAnswers,
  checked,
  oneOf,
  parseServers,
  type StarterServers,
} from "../starter/answers.js";
import { type Starter, starterErrors } from "../starter/text.js";

/** The options of `init` for every network type. On a terminal, the command prompts for missing values. */
export interface InitOptions {
  readonly network?: string;
  readonly tier?: string;
  readonly data?: string;
  readonly servers?: string;
  readonly user?: string;
  readonly keyFile?: string;
  readonly mirror?: string;
  readonly mirrorCa?: string;
  readonly stack?: string;
  readonly cwd?: string;
  readonly scan?: true;
  readonly github?: true;
  readonly systemd?: true;
  readonly force?: true;
  readonly dryRun?: true;
}

/** Prompts the user and returns the input. Empty input selects the default. */
export type Prompt = (question: string) => Promise<string>;

const tiers = tierSchema.options;

/** The answers from options and questions, with the network that they describe. */
export interface Answers extends CommonAnswers {
  readonly starter: Starter;
}

/** The answers and the file to write. */
export interface InitAnswers {
  readonly answers: Answers;
  readonly out: string;
}

/**
 * Takes the answers from the options and prompts for the rest if there is a terminal.
 * @throws UsageError for an invalid option, for a missing one without a terminal, and for answers that give an invalid stack
 */
export async function collectAnswers(options: InitOptions, query: Prompt | undefined): Promise<InitAnswers> {
  const ask: Ask = (option, given, question) => resolveAnswer(option, given, question, query);
  const { cwd = "." } = options;
  if (!statSync(cwd, { throwIfNoEntry: false })?.isDirectory())
    throw new UsageError(`--cwd: ${cwd}: no such directory; create it first`);
  const outQuestion: Question<string> = {
    text: "Stack name",
    assumed: "dev",
    read: (response) => requireNewFile(stackFile(cwd, response), options.force ? "replace" : "keep"),
  };
  // A dry run writes nothing, so it needs a file name only for the comments in its output.
  const out =
    options.dryRun && options.stack === undefined
      ? join(cwd, "Pulumi.new.yaml")
      : await ask("--stack", options.stack, outQuestion);
  const types = initializers.map(({ key }) => key);
  const network = await ask("--network", options.network, {
    text: `Network type (${types.join(", ")})`,
    assumed: initializers[0].key,
    read: oneOf(types),
  });
  const initializer = initializers.find(({ key }) => key === network) ?? initializers[0];
  rejectForeignOptions(options, initializers, [initializer]);
  const tier = await ask("--tier", options.tier, {
    text: `Tier (${tiers.join(", ")})`,
    assumed: "trial",
    read: oneOf(tiers),
  });
  const data = await ask("--data", options.data, {
    text: "Data on pulumi destroy (keep, delete)",
    assumed: tier === "trial" ? "delete" : "keep",
    read: oneOf(dataPolicy.options),
  });
  const starterFor = await initializer.prepare(options as never, ask);
  const servers = await ask("--servers", options.servers, {
    text: "Servers (a count, comma-separated addresses or an inventory file)",
    read: (response) => readStarterServers(response, out),
  });
  const user = await ask("--user", options.user ?? "root", {
    text: "Login user",
    read: (response) => checked(userSchema, response, "a user name of letters, digits and _ . - + @ \\"),
  });
  const common = {
    tier,
    data,
    servers,
    ...(user === "root" ? {} : { user }),
    ...readKeyFile(options, out),
    ...readMirror(options, out),
  };
  const starter = await starterFor(common).catch((error: unknown) => rethrow(error, ""));
  const errors = starterErrors(common, starter, readStackFile(out));
  if (errors.length > 0)
    throw new UsageError(
      `these answers would give an invalid stack file, so nothing was written\n\n${renderFindings(errors.slice(0, 3))}`,
    );
  return { out, answers: { ...common, starter } };
}

/** Reads `--key-file`. A path in the project or the home directory is written so that it suits other operators. */
function readKeyFile({ keyFile: given }: InitOptions, out: string): Pick<CommonAnswers, "keyFile"> {
  if (given === undefined) return {};
  const below = (folder: string, prefix: string) => {
    const path = relative(folder, resolve(given));
    return path.startsWith("../") ? undefined : prefix + path;
  };
  // OpenSSH expands `~` from /etc/passwd, not from $HOME.
  const keyFile = /^[~$]/.test(given)
    ? given
    : (below(readStackFile(out).directory, "") ?? below(userInfo().homedir, "~/") ?? resolve(given));
  if (!localSshSettings.keyFile.safeParse(keyFile).success)
    throw new UsageError(
      "--key-file: pass the path of a private key, without quotes, % or \\, e.g. ~/.ssh/prod",
    );
  return { keyFile };
}

/** Reads `--mirror` and `--mirror-ca`. @throws UsageError */
function readMirror({ mirror: address, mirrorCa }: InitOptions, out: string): Pick<CommonAnswers, "mirror"> {
  if (address === undefined && mirrorCa === undefined) return {};
  if (address === undefined) throw new UsageError("--mirror-ca requires --mirror");
  if (!mirror.safeParse(address).success)
    throw new UsageError("--mirror: write the registry as HOST[:PORT][/PATH], without https:// or a login");
  if (mirrorCa === undefined) return { mirror: { address } };
  if (!existsSync(mirrorCa)) throw new UsageError(`--mirror-ca: ${mirrorCa}: no such file`);
  return { mirror: { address, caFile: relative(readStackFile(out).directory, resolve(mirrorCa)) } };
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
  try {
    if (given !== undefined) return read(given);
  } catch (error) {
    rethrow(error, `${option}: `);
  }
  if (!query) {
    if (assumed === undefined)
      throw new UsageError(`${option} is required in non-interactive mode; see npx consortium init --help`);
    return resolveAnswer(option, assumed, { text, read }, query);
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

/** Rethrows an AnswerError as a UsageError whose message starts with `prefix`. */
function rethrow(error: unknown, prefix: string): never {
  throw error instanceof AnswerError ? new UsageError(prefix + error.message) : error;
}

function stackFile(folder: string, name: string): string {
  const [invalid] = stackNameFindings(name);
  if (invalid) throw new AnswerError(`${invalid.found} is not a stack name; use ${invalid.allowed}`);
  // Pulumi reads only the stack files that have the project file's extension.
  return join(folder, `Pulumi.${name}.${existsSync(join(folder, "Pulumi.yml")) ? "yml" : "yaml"}`);
}

/** Rejects an existing file before any other prompt. The file is checked again when it is written. */
function requireNewFile(file: string, existing: "keep" | "replace"): string {
  if (existing === "keep" && existsSync(file))
    throw new AnswerError(`${file} already exists; choose another name or overwrite it with --force`);
  return file;
}

/** Reads the servers from a count, a list of addresses or an inventory file. Rejects an invalid inventory. */
function readStarterServers(response: string, out: string): StarterServers {
  const listed = parseServers(response);
  if (listed) return { kind: "listed", servers: listed };
  if (!existsSync(response))
    throw new AnswerError(`${response}: not a number, a list of IP addresses or an existing file`);
  // The Pulumi program resolves the path against the project directory.
  const { directory } = readStackFile(out);
  const path = relative(directory, resolve(response));
  const { value, findings } = readServers({ inventory: path }, directory);
  if (findings.length > 0) throw new AnswerError(`the inventory has errors\n${renderFindings(findings)}`);
  const all = Object.entries(value ?? {});
  return {
    kind: "inventory",
    path,
    memoryMiB: Object.fromEntries(
      all.map(([name, { memory = 0 }]) => [name, Math.floor(memory / 1024 ** 2)]),
    ),
    zones: Object.fromEntries(all.flatMap(([name, { zone }]) => (zone === undefined ? [] : [[name, zone]]))),
  };
}
