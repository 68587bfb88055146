import { ConnectionPool } from "../../runtime/connection-pool.js";
import { dockerRuntime } from "../../runtime/docker/runtime.js";
import type { Host } from "../../runtime/host.js";
import { scaled } from "../../runtime/limits.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { logProgress } from "../../runtime/scope.js";
import type { Action } from "../action.js";

/** `fisco:Contracts`: uses the FISCO BCOS console to deploy any missing contracts that applications look up by name. */
export interface FiscoContractsSpec {
  readonly server: Host;
  /** The console's container. */
  readonly container: string;
  /** The command line that runs one console command in the chain's group. */
  readonly program: readonly string[];
  /** Names of contracts in the console's `contracts/solidity/`, in deployment order. */
  readonly contracts: readonly string[];
  /** Version under which a missing contract is registered. */
  readonly version: string;
}

/** A contract in the chain's name service (CNS). */
export interface NamedContract {
  readonly version: string;
  /** `0x` and 40 hex digits. */
  readonly address: string;
}

/**
 * Deploys the missing contracts and verifies that every name resolves afterwards. A contract that exists in any
 * version is left unchanged, because a new deployment would not have its data.
 */
export const fiscoContracts: Action<FiscoContractsSpec> = {
  run: (spec) =>
    ConnectionPool.during(async (connections) => {
      const service = await dockerRuntime(connections).to(spec);
      return deployMissing(spec, (...words) => runConsole(service, spec, words));
    }),
};

/** Runs a console command and returns its output. */
export type ConsoleCommand = (...words: string[]) => Promise<string>;

/** Runs the action with the given console. @throws Error with the contract name and the console's output */
export async function deployMissing(
  { contracts, version }: Pick<FiscoContractsSpec, "contracts" | "version">,
  console: ConsoleCommand,
): Promise<{ readonly deployed: readonly string[]; readonly addresses: Readonly<Record<string, string>> }> {
  const deployed: string[] = [];
  const addresses: Record<string, string> = {};
  for (const contract of contracts) {
    let found = await queryNames(contract, console);
    if (found.length === 0) {
      const output = await console("deployByCNS", contract, version);
      found = await queryNames(contract, console);
      if (found.length === 0)
        throw new Error(`contract ${contract} was not deployed: ${deploymentFailureReason(output)}`);
      logProgress(`${contract} ${version} deployed`);
      deployed.push(contract);
    }
    // Applications use the most recently registered version.
    addresses[contract] = found.at(-1)?.address ?? "";
  }
  return { deployed, addresses };
}

/** Returns a contract's versions. Retries once, in case a node was briefly down. @throws Error with the console's output */
async function queryNames(contract: string, console: ConsoleCommand): Promise<NamedContract[]> {
  let output = "";
  for (const _attempt of [1, 2]) {
    output = await console("queryCNS", contract);
    const found = readNames(output);
    if (found.length > 0 || /^Empty set\.$/m.test(output)) return found;
  }
  throw new Error(
    `contract ${contract}: cannot determine whether it exists. The console printed: ${lastLines(output)}\n` +
      "Run npx consortium status to find the cause, then run pulumi up again.",
  );
}

/** Parses the output of `queryCNS` (console 2.9.2, PrecompiledImpl.java). The table in the console's manual is outdated. */
export function readNames(output: string): NamedContract[] {
  return [...output.matchAll(/^\* contract address: (0x[0-9a-fA-F]{40})\n\* contract version: (.*)$/gm)].map(
    ([, address = "", version = ""]) => ({ version, address }),
  );
}

function deploymentFailureReason(output: string): string {
  const text = output.trim();
  if (/receipt timeout/i.test(text))
    return "Transaction receipt timeout. Too few sealers take part in consensus; run npx consortium status";
  return lastLines(text);
}

function lastLines(text: string): string {
  return text.trim().split("\n").slice(-3).join("; ");
}

async function runConsole(
  service: ServiceHandle,
  { server, container, program }: FiscoContractsSpec,
  words: readonly string[],
) {
  const result = await service.run([...program, ...words], { timeoutSeconds: scaled(300) });
  return consoleOutput(`${server.name}: ${container}: ${words.join(" ")}`, result);
}

/**
 * Returns the console's output. The console always exits with status 0; any other status comes from Docker, e.g. for
 * a missing container.
 * @throws Error with the status and the last lines of both outputs, also when the console printed nothing
 */
export function consoleOutput(
  what: string,
  { code, stdout, stderr }: { readonly code: number; readonly stdout: string; readonly stderr: string },
): string {
  if (code === 0 && stdout.trim() !== "") return stdout;
  const output = [stdout, stderr].map(lastLines).filter((lines) => lines !== "");
  throw new Error(`${what}: exit status ${code}: ${output.join("; ") || "the console printed nothing"}`);
}
