import { existsSync } from "node:fs";
import { parseArgs } from "node:util";
import { simulatedVersion } from "./config.js";
import { startNode } from "./node.js";

const version = `FISCO BCOS Version : ${simulatedVersion}\nBuild Type         : lab stub, not FISCO BCOS`;

function say(text: string): void {
  console.log(`[${new Date().toISOString().slice(0, 19).replace("T", " ")}] ${text}`);
}

/** Stub of the Air node's `fisco-bcos`. As upstream, it prints all errors to standard output. */
async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      version: { type: "boolean", short: "v" },
      config: { type: "string", short: "c", default: "./config.ini" },
      genesis: { type: "string", short: "g", default: "./config.genesis" },
    },
  });
  if (values.version) return console.log(version);
  // Upstream's exit status is 0 in these two cases.
  if (!existsSync(values.config)) return console.log(`config '${values.config}' not found!`);
  if (!existsSync(values.genesis)) return console.log(`genesis config '${values.genesis}' not found!`);
  for (const signal of ["SIGTERM", "SIGINT"] as const)
    process.once(signal, () => {
      say("fisco-bcos program exit normally.");
      process.exit(0);
    });
  console.log(version);
  await startNode(process.cwd(), values.config, values.genesis);
  say("The fisco-bcos is running...");
}

main().catch((error: unknown) => {
  say(`start fisco-bcos failed, error:${error instanceof Error ? error.message : error}`);
  process.exit(255);
});
