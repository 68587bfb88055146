import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { identityFile } from "../../../dev/lab/lab.js";
import { referenceHostNames } from "../../../dev/lab/names.js";
import { passphraseFile, pulumiHome, stateFolder } from "../../../dev/tools/environment.js";
import { inParallel } from "../../../src/runtime/in-parallel.js";
import { run } from "../../../src/runtime/process.js";
import type { StateExport } from "../../../src/state/export.js";
import { revealSecrets } from "../../../src/state/resources.js";
import { statusIn } from "../../../src/state/status.js";
import { type Canary, canaryOf, newCanaryValue, secretLine } from "../../canary/canary.js";
import { hostSteps } from "../../canary/host.js";
import { parseSearch, type SearchResult, searchScript, searchStep } from "../../canary/search.js";
import { secretGeneratedBy, secretInputs } from "../../canary/secret-inputs.js";
import { searchProblems, tableText } from "../../canary/table.js";
import { containers, onHosts } from "./hosts.js";
import { operatorsMachine as here } from "./processes.js";
import type { LabStack } from "./stack.js";

/** The result of a secret search. */
export interface SearchReport {
  /** Human-readable table: `location | searched | found`. */
  readonly table: string;
  /** Leaked secrets, and locations where nothing was searched. Empty on success. */
  readonly complaints: readonly string[];
}

/** The deployment to search. */
export interface Run {
  readonly stack: LabStack;
  /** The planted registry password. */
  readonly registryLogin: string;
  /** Command lines observed during `up`, by machine. */
  readonly processes: ReadonlyMap<string, readonly string[]>;
}

/**
 * Searches for every secret input of a stack in the state, the output of `pulumi` and `npx consortium`, the audit file,
 * plans, temporary files, process lists, and each server's logs, container configuration and files.
 */
export async function searchForSecrets({ stack, registryLogin, processes }: Run): Promise<SearchReport> {
  const canaries = [
    canaryOf("images.credentials.password", "registry login", [registryLogin]),
    await runWithSecretArgument(stack),
    ...(await operatorsSecrets()),
    ...(await generatedSecrets(stack)),
  ];
  const evidence = await mkdtemp(join(tmpdir(), "consortium-evidence-"));
  try {
    const observed = await writeEvidence(stack, processes, evidence);
    const inspected = [
      ...(await searchLocalMachine(stack, canaries, observed)),
      ...(await searchHosts(canaries)),
    ];
    const expected = { services: await servicesByHost(stack) };
    const missing = secretInputs
      .filter(({ id, lab }) => typeof lab === "string" && canaries.every(({ input }) => input !== id))
      .map(({ id }) => `${id}: this secret was not searched for`);
    return {
      table: `${canaries.length} secrets\n${tableText(inspected, expected)}`,
      complaints: [...missing, ...searchProblems(inspected, expected)],
    };
  } finally {
    await rm(evidence, { recursive: true });
  }
}

/** Runs a program with a secret argument. The audit file must record only the program name. */
async function runWithSecretArgument(stack: LabStack): Promise<Canary> {
  const value = newCanaryValue("exec-argument");
  const words = ["service", "exec", ...stack.stackOptions, "kafka1", "--", "sh", "-c", `: ${value}`];
  const { code, stderr } = await stack.consortiumUnlogged(...words);
  if (code !== 0)
    throw new Error(`consortium service exec: exit status ${code}\n${stderr.replaceAll(value, "…")}`);
  return canaryOf("exec-argument", "argument of exec", [value]);
}

async function operatorsSecrets(): Promise<Canary[]> {
  return [
    canaryOf("passphrase", "passphrase", [(await readFile(passphraseFile, "utf8")).trim()]),
    canaryOf("login-key", "login key", [secretLine(await readFile(identityFile, "utf8"))]),
  ];
}

/** Returns every key and password that the stack generated, named after its resource. */
async function generatedSecrets(stack: LabStack): Promise<Canary[]> {
  const { stdout } = await stack.pulumiUnlogged("stack", "export", "--show-secrets", "--stack", stack.name);
  const { deployment } = JSON.parse(stdout) as StateExport;
  return (deployment?.resources ?? []).flatMap(({ urn, type, outputs }) => {
    const name = urn.split("::").at(-1) ?? urn;
    const input = secretGeneratedBy(type, name);
    if (input === undefined) return [];
    const { privateKeyPem, privateKeyPemPkcs8, result } = (revealSecrets(outputs) ?? {}) as Record<
      string,
      unknown
    >;
    const keys = [privateKeyPem, privateKeyPemPkcs8].flatMap((pem) =>
      typeof pem === "string" ? [secretLine(pem)] : [],
    );
    const values = typeof result === "string" ? [...keys, result] : keys;
    if (values.length === 0) throw new Error(`${name}: the exported state does not contain its secret`);
    return [canaryOf(input, name, values)];
  });
}

/** Writes command output, the plan and the process lists to files. Returns the steps that search them. */
async function writeEvidence(
  stack: LabStack,
  processes: Run["processes"],
  folder: string,
): Promise<string[]> {
  const shown: readonly (readonly [
    string,
    () => Promise<{ readonly stdout: string; readonly stderr: string }>,
  ])[] = [
    ...["status", "service list", "service stats", "check", "drift", "audit", "plan"].map(
      (command) =>
        [`npx consortium ${command} --json`, () => stack.tryConsortium(...command.split(" "))] as const,
    ),
    ["npx consortium logs --json", () => stack.tryConsortium("logs", "--tail", "500")],
    ["npx consortium render", () => stack.consortiumRaw("render", ...stack.stackOptions)],
    ["pulumi stack output", () => stack.pulumi("stack", "output", "--json", "--stack", stack.name)],
    [
      "applied settings, decompressed",
      async () => {
        const { stdout } = await stack.pulumi("stack", "export", "--stack", stack.name);
        return { stdout: JSON.stringify(statusIn(JSON.parse(stdout)).settings), stderr: "" };
      },
    ],
    ["pulumi config", () => stack.pulumi("config", "--stack", stack.name)],
  ];
  // Limit concurrency: sshd accepts ten simultaneous logins.
  const steps = await inParallel(3, shown, async ([location, command], nth) => {
    const { stdout, stderr } = await command();
    const file = join(folder, `${nth}.txt`);
    // A command that printed only an error leaves an empty file, which is reported as not searched.
    await writeFile(file, stdout === "" ? "" : `${stdout}${stderr}`);
    return searchStep(`printed: ${location}`, here, [file]);
  });
  await mkdir(join(folder, "processes"));
  for (const machine of [here, ...referenceHostNames]) {
    const file = join(folder, "processes", machine);
    await writeFile(file, (processes.get(machine) ?? []).join("\n"));
    steps.push(searchStep("process lists during up", machine, [file]));
  }
  return steps;
}

/** Searches the operator's machine. */
async function searchLocalMachine(
  stack: LabStack,
  canaries: readonly Canary[],
  shown: readonly string[],
): Promise<SearchResult[]> {
  const steps = [
    // Search this directory first, before the search adds files other than its control marker to it.
    searchStep("temporary directory of all commands", here, [stack.temporary]),
    searchStep("state, its history and its backups", here, [stateFolder]),
    searchStep("Pulumi workspaces", here, [join(pulumiHome, "workspaces")]),
    searchStep("stack file", here, [stack.file]),
    searchStep("audit file", here, [stack.auditFile]),
    searchStep("output of pulumi and ./consortium", here, [stack.log]),
    ...shown,
  ];
  const script = searchScript(canaries, steps);
  return parseSearch(canaries, await run(["sh", "-s"], { stdin: script, env: { TMPDIR: stack.temporary } }));
}

/** Searches all hosts in parallel, with one command each. */
async function searchHosts(canaries: readonly Canary[]): Promise<SearchResult[]> {
  const outputs = await Promise.all(
    referenceHostNames.map((host) => onHosts(searchScript(canaries, hostSteps(host)), [host])),
  );
  return outputs.flatMap((output) =>
    Object.values(output).flatMap((printed) => parseSearch(canaries, printed)),
  );
}

async function servicesByHost(stack: LabStack): Promise<Record<string, string[]>> {
  const services = Object.entries(await containers(stack.name));
  return Object.fromEntries(
    referenceHostNames.map((host) => [
      host,
      services.filter(([, observed]) => observed.host === host).map(([name]) => name),
    ]),
  );
}
