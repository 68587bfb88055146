/** The demo shows progress and results. Without a terminal, its programs' own output goes only to a log. */

import { type StdioOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdirSync, openSync, readFileSync } from "node:fs";
import { cache, cachePath, checkoutPath, root } from "../../src/runtime/checkout.js";
import { lastLines } from "../../src/runtime/process.js";
import type { DemoContext } from "./demo-stack.js";

const progressSeconds = 15;

export class DemoLog {
  readonly file: string;
  readonly #descriptor: number;

  /** Starts `.cache/NAME.log`, instead of any earlier one. @throws Error if the checkout is not writable */
  constructor(name: string) {
    this.file = cachePath(`${name}.log`);
    try {
      mkdirSync(cache, { recursive: true });
      this.#descriptor = openSync(this.file, "w");
    } catch {
      throw new Error(`you cannot write to ${this.file}. Run: sudo chown -R "$USER" ${root}`);
    }
  }

  /** Writes to the log only. */
  readonly record = (text: string): void => appendFileSync(this.#descriptor, `${text}\n`);

  /** Writes to the output and the log. */
  readonly print = (text: string): void => {
    console.log(text);
    this.record(text);
  };

  /** Prints the log's last line at intervals, until the work ends. */
  async #withProgress<T>(work: Promise<T>): Promise<T> {
    const startedAt = Date.now();
    const timer = setInterval(() => {
      // Pulumi's own progress lines start with `@`.
      const text = readFileSync(this.file, "utf8").replace(/^@.*/gm, "");
      const line = lastLines(text, 1).replace(/\s+/g, " ").slice(0, 100);
      console.log(`  … ${Math.round((Date.now() - startedAt) / 1000)} s,${line}`);
    }, progressSeconds * 1000);
    return work.finally(() => clearInterval(timer));
  }

  /** Runs a program, on the terminal if there is one. @throws Error with its output, or Pulumi's diagnostics, if it fails */
  async run(
    [program, ...args]: readonly [string, ...string[]],
    { checkout, env }: DemoContext = { checkout: checkoutPath(), env: {} },
  ): Promise<void> {
    const command = [program, ...args].join(" ");
    this.record(`$ ${command}`);
    const start = readFileSync(this.file, "utf8").length;
    // A descriptor instead of a pipe, so that Pulumi can finish its step after Ctrl-C has ended this process.
    const stdio: StdioOptions = process.stdout.isTTY
      ? "inherit"
      : ["ignore", this.#descriptor, this.#descriptor];
    const closed = once(
      spawn(program, args, { cwd: checkout, env: { ...process.env, ...env }, stdio }),
      "close",
    );
    const [code] = await (process.stdout.isTTY ? closed : this.#withProgress(closed));
    if (code === 0) return;
    const output = readFileSync(this.file, "utf8").slice(start);
    throw new Error(
      `${command}: exit status ${code ?? "by signal"}\n${output.slice(Math.max(0, output.lastIndexOf("Diagnostics:")))}`.trimEnd(),
    );
  }
}
