import { existsSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { countFindings, hasErrors, renderFindings } from "../../config/findings.js";
import { loadStack, readStackFile } from "../../config/load.js";
import { type PulumiProject, stackFileIn } from "../../config/pulumi/project.js";
import { formatStackName, stackNameFindings } from "../../config/stack-name.js";
import { UsageError } from "../../operations/errors.js";
import type { Outcome } from "../../operations/outcome.js";
import { findProject } from "../../operations/stack/project.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { fingerprint, parseHostKey } from "../../runtime/ssh/index.js";
import { resolveSshPathsFrom } from "../../runtime/ssh/local.js";
import { quote } from "../../runtime/ssh/quote.js";
import { lacksBackupChoice } from "../../topology/rules/backup.js";
import { checkStack } from "../../topology/rules/check.js";
import type { CliCommand } from "../command.js";
import { addExtensionOptions, extendedHelp } from "../command-extension.js";
import { initializers } from "../networks.js";
import {
  type Answers,
  collectAnswers,
  type InitOptions,
  openTerminalPrompt,
} from "../stack-file/init-answers.js";
import {
  type NewFiles,
  packageFolder,
  pinPulumiSdk,
  projectFiles,
  requireNoConflict,
  workflowFiles,
  writeFiles,
} from "../stack-file/scaffold.js";
import { type ScannedServer, scanServers } from "../stack-file/scan.js";
import { systemdFiles } from "../stack-file/systemd-units.js";
import { starterText } from "../starter/text.js";

const introduction = `
Assigns a network's services to servers, and writes the stack file. Unless the directory already belongs to a
project for stack files, the command also creates Pulumi.yaml and the program. In systemd/, it writes a service and a
timer that run npx consortium maintain daily on this machine; docs/guides/schedule.md shows how to install them.

The command prompts for options that you omit. With --yes, or without a terminal, it uses the defaults shown in
brackets. It does not contact any server unless you pass --scan.

  --servers 4                       4 servers with placeholder IP addresses (RFC 5737)
  --servers 10.0.1.11,10.0.1.12     servers with these addresses
  --servers hosts.yaml              an inventory file that lists each server with its address and host key

The stack file is not valid until it contains each server's SSH host key. With --scan, the command fetches the keys
using ssh-keyscan, prints their fingerprints, and logs in to measure each server's CPUs, memory and disk.
To verify a fingerprint, run this on the server:

  ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`;

const exits = `
  0  the stack file was written
  1  the stack file was written, but --scan could not fetch a host key, or a server is too small
  2  nothing was written`;

export const init: CliCommand<InitOptions> = {
  name: "init",
  summary: "Create a project and a stack file",
  description: "Create a Pulumi project and a commented stack file for a network.",
  details: extendedHelp(introduction, initializers, exits),
  needs: "nothing",
  configure(command) {
    const types = initializers.map(({ key }) => key);
    command
      .option("--network <type>", `network type: ${types.join(", ")} [${types[0]}]`)
      .option("--stack <name>", "stack name; its file is Pulumi.<name>.yaml [dev]")
      .option("--cwd <dir>", "directory of the stack file; other paths are not affected [.]")
      .option(
        "--tier <tier>",
        "resource sizes: trial, economy, production, professional or enterprise [trial]",
      )
      .option("--data <policy>", "keep or delete data on destroy [delete for the trial tier, otherwise keep]")
      .option("--servers <servers>", "number of servers, comma-separated addresses or an inventory file")
      .option("--user <name>", "login user [root]")
      .option("--key-file <file>", "private SSH key [the keys of the SSH agent]")
      .option("--mirror <registry>", "registry that replaces Docker Hub, as HOST[:PORT][/PATH]")
      .option("--mirror-ca <file>", "PEM file with the CA certificates of the mirror")
      .option("--scan", "fetch the servers' host keys and measure their sizes")
      .option(
        "--github",
        "create GitHub Actions workflows; on its own, only adds them to an existing project",
      )
      .option("--systemd", "only write the systemd service and timer of the existing stack in --stack")
      .option("--force", "overwrite existing files");
    addExtensionOptions(command, initializers);
  },
  dryRun: "print the stack file without writing any file",
  json: "print the result as JSON {file, content, others, written}",
  async run({ options, show }) {
    const project = findProject(options.cwd ?? ".");
    if (options.systemd) return addFiles(unitsOfStack(project, options), options, "schedule.md");
    if (options.github && options.stack === undefined && options.servers === undefined && project)
      return addFiles(workflowFiles(project.folder), options, "environments.md");
    const input = process.stdin.isTTY && !options.yes ? openTerminalPrompt() : undefined;
    const { answers, out } = await collectAnswers(options, input?.query).finally(() => input?.close());
    const { stack, directory } = readStackFile(out);
    const files = {
      ...projectFiles(dirname(out)),
      ...systemdFiles(project?.runsStackFiles ? project : { folder: resolve(dirname(out)) }, stack),
      ...(options.github ? workflowFiles(dirname(out)) : {}),
    };
    if (!options.force) requireNoConflict(files);
    const others = Object.keys(files);
    resolveSshPathsFrom(directory);
    const observed = options.scan ? await scanServers(answers) : [];
    const scanned: Answers = options.scan
      ? { ...answers, servers: { kind: "listed", servers: observed } }
      : answers;
    const content = starterFile(scanned, out);
    const apply = async () => {
      writeStarter(scanned, out, options.force ? "replace" : "keep");
      writeFiles(files);
      show(
        joinLines(
          others.map((file) => `Created ${file}`),
          pinPulumiSdk(dirname(out)),
        ),
      );
      const { text, complete } = buildInitReport(out, answers, observed);
      show(text);
      return { report: { file: out, content, others, written: true }, status: complete ? 0 : 1 };
    };
    const report = { file: out, content, others, written: false };
    return { report, text: content, change: { confirm: false, audit: false, apply } };
  },
};

/** @throws UsageError unless the options name a stack of the project, and nothing else to create */
function unitsOfStack(project: PulumiProject | undefined, { stack, servers, github }: InitOptions): NewFiles {
  if (servers !== undefined || github)
    throw new UsageError(
      `--systemd only adds the units of an existing stack, and a new stack gets them anyway. Omit it, or ${github ? "--github" : "--servers"}`,
    );
  if (!project || stack === undefined)
    throw new UsageError("--systemd needs an existing stack. In its project, pass --stack NAME");
  if (stackNameFindings(stack).length > 0 || !existsSync(stackFileIn(project, stack)))
    throw new UsageError(
      `--stack: ${project.stackFolder} has no stack file for ${formatStackName(stack)}. To list the stacks, run: pulumi stack ls`,
    );
  return systemdFiles(project, stack);
}

function addFiles(files: NewFiles, { force }: InitOptions, guide: string): Outcome {
  if (!force) requireNoConflict(files);
  const others = Object.keys(files);
  const apply = async () => {
    writeFiles(files);
    const created = others.map((file) => `Created ${file}`);
    return {
      report: { others, written: true },
      text: joinLines(created, `Next: follow docs/guides/${guide}`),
    };
  };
  const change = { confirm: false, audit: false, apply } as const;
  return { report: { others, written: false }, text: joinLines(others), change };
}

function starterFile(responses: Answers, out: string): string {
  const schema = relative(
    dirname(resolve(out)),
    join(packageFolder(dirname(resolve(out))), "consortium.schema.json"),
  );
  return starterText(responses, responses.starter, {
    file: basename(out),
    schema: schema.startsWith(".") ? schema : `./${schema}`,
  });
}

/**
 * Writes a starter stack file.
 * @param existing whether an existing file is kept or replaced
 * @throws UsageError when an existing file must be kept
 */
export function writeStarter(responses: Answers, out: string, existing: "keep" | "replace"): void {
  const text = starterFile(responses, out);
  try {
    writeFileSync(out, text, { flag: existing === "keep" ? "wx" : "w" });
  } catch (error) {
    if (!(error instanceof Error && "code" in error && error.code === "EEXIST")) throw error;
    throw new UsageError(`${out} already exists; choose another file or overwrite it with --force`);
  }
}

/** Builds the report: the written file, its validation result and the next steps. `complete` is false on errors. */
export function buildInitReport(
  out: string,
  { starter, tier }: Answers,
  observed: readonly ScannedServer[],
): { readonly text: string; readonly complete: boolean } {
  const { stack, directory, raw } = readStackFile(out);
  const { findings } = checkStack(loadStack(raw, { stack, directory }));
  const missing = findings.filter(({ path, rule }) => path.endsWith(".hostKey") && rule === "missing");
  const unpinned = findings.filter(({ rule }) => rule === "image-unpinned");
  const others = findings.filter((finding) => !missing.includes(finding) && !unpinned.includes(finding));
  const folder = relative(".", dirname(out));
  const selection = `--stack ${stack}${folder && ` --cwd ${quote(folder)}`}`;
  const silent = observed.filter(({ hostKey }) => hostKey === undefined);
  const fingerprints = observed.flatMap(({ address, hostKey }) =>
    hostKey === undefined ? [] : [[address, fingerprint(parseHostKey(hostKey).blob)]],
  );
  const unmeasured = observed.flatMap(({ address, problem }) => (problem ? [[address, problem]] : []));
  const needsBackup = lacksBackupChoice({ tier }, raw);
  const count = hasErrors(findings) || needsBackup ? "" : `   # currently ${countFindings(findings)}`;
  const text = joinLines(
    `Created ${out}`,
    "",
    fingerprints.length > 0 && [
      "Compare each fingerprint with the server's console (ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub):",
      ...table(fingerprints, { indent: "  " }),
      "",
    ],
    unmeasured.length > 0 && [
      "These servers were not measured. Sizes are optional, but pulumi up needs the login in consortium:ssh:",
      ...table(unmeasured, { indent: "  " }),
      "",
    ],
    silent.map(
      ({ address }) =>
        `${address} returned no host key on port 22. Check the address, or add the key to the stack file`,
    ),
    others.length > 0 && renderFindings(others),
    missing.length > 0 &&
      observed.length === 0 &&
      `Add the host keys of ${missing.length} servers and replace any placeholder addresses`,
    unpinned.length > 0 &&
      `Pin the images by digest (required outside the trial tier): npx consortium images pin ${selection}`,
    starter.todo ?? [],
    needsBackup &&
      "Set up backups (required outside the trial tier): see docs/guides/backup.md. To run without them, write `consortium:backup: none` instead of running pulumi config set",
    "Next:",
    "  pulumi login --local   # unless you already have a state backend",
    `  pulumi stack init ${stack}`,
    needsBackup && [
      "  pulumi config set --path consortium:backup.repository s3:https://s3.example.com/BUCKET",
      "  pulumi config set --secret --path consortium:backup.password   # and the credentials, in consortium:backup.env",
    ],
    `  npx consortium validate ${selection}${count}`,
    "  pulumi up",
    "Then install the units in systemd/, which renew the certificates and back up: see docs/guides/schedule.md",
    "The pages that messages name are in node_modules/consortium. Start with docs/tutorial.md.",
  );
  return { text, complete: silent.length === 0 && !hasErrors(others) };
}
