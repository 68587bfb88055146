import { type ChildProcess, spawn } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Command } from "commander";
import { stackOfFile } from "../../../src/config/stack-name.js";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import { referenceStack } from "../topology/stack.js";

/** The SSH endpoint of a server in the CLI tests. */
export interface TestEndpoint {
  readonly port: number;
  /** The host key in OpenSSH format. A trailing comment is ignored. */
  readonly hostKey: string;
}

/**
 * Writes `Pulumi.dev.yaml` with the reference network on two servers at loopback ports: the peer
 * `bar.org5.example.com` on `down1`, everything else on `up1`.
 * @returns the file path
 */
export function writeStackFile(
  folder: string,
  { up1, down1 }: Record<"up1" | "down1", TestEndpoint>,
): string {
  const { servers: _, ...network } = referenceStack();
  const input = JSON.parse(JSON.stringify(network).replaceAll(/"(zk|k|o|p)\d"/g, '"up1"'));
  input.fabric.organizations.Org5.peers.bar = "down1";
  const server = (address: string, zone: string, { port, hostKey }: TestEndpoint) => ({
    address,
    zone,
    cpus: 64,
    memory: "512GiB",
    disk: "9TiB",
    hostKey: hostKey.split(" ").slice(0, 2).join(" "),
    ssh: { host: "127.0.0.1", port, user: "root" },
  });
  input.servers = { up1: server("10.0.0.11", "a", up1), down1: server("10.0.0.12", "b", down1) };
  const config = Object.fromEntries(
    Object.entries(input).map(([key, value]) => [`consortium:${key}`, value]),
  );
  const file = join(folder, "Pulumi.dev.yaml");
  writeFileSync(file, JSON.stringify({ config }));
  return file;
}

/** A running CLI process. */
export interface CliProcess {
  readonly child: ChildProcess;
  /** The output so far. */
  readonly printed: { stdout: string; stderr: string };
  /** Resolves with the exit status or the terminating signal. */
  readonly ended: Promise<number | NodeJS.Signals | null>;
}

/** Spawns the CLI, writes `stdin` and closes it. `stdout` may be a file descriptor. */
export function spawnCli(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  stdin = "",
  stdout: "pipe" | number = "pipe",
): CliProcess {
  const child = spawn(process.execPath, [checkoutPath("bin", "consortium.mjs"), ...args], {
    env: { ...process.env, ...env },
    stdio: ["pipe", stdout, "pipe"],
  });
  const printed = { stdout: "", stderr: "" };
  child.stdout?.on("data", (chunk: Buffer) => {
    printed.stdout += chunk.toString();
  });
  child.stderr?.on("data", (chunk: Buffer) => {
    printed.stderr += chunk.toString();
  });
  child.stdin?.end(stdin);
  const ended = new Promise<number | NodeJS.Signals | null>((resolve) =>
    child.on("close", (code, signal) => resolve(code ?? signal)),
  );
  return { child, printed, ended };
}

/** Returns the options that select the stack of a file named `Pulumi.<stack>.yaml`. */
export const selecting = (file: string) => ["--cwd", dirname(file), "--stack", stackOfFile(file) ?? ""];

/** Returns the commands that can be run, by their full names. */
export const leafCommands = (program: Command) =>
  new Map(
    program.commands.flatMap((command) =>
      command.commands.length === 0
        ? [[command.name(), command] as const]
        : command.commands.map((one) => [`${command.name()} ${one.name()}`, one] as const),
    ),
  );

/** Copies a stack file with many errors into a directory, as the stack `bad`. @returns the copy */
export function writeInvalidStackFile(folder: string): string {
  const file = join(folder, "Pulumi.bad.yaml");
  copyFileSync(checkoutPath("test/snapshots/stacks/bad.yaml"), file);
  return file;
}
