import { readFile } from "node:fs/promises";
import { run } from "../../../src/runtime/process.js";
import { findMachineProcesses } from "./power.js";

/** Returns the nsenter prefix that runs a command on a cluster machine. @throws Error if the machine is off */
async function nsenterPrefix(name: string): Promise<[string, ...string[]]> {
  for (const pid of await findMachineProcesses(name)) {
    const status = await readFile(`/proc/${pid}/status`, "utf8").catch(() => "");
    // The machine's init process.
    if (/^NSpid:.*\t1$/m.test(status)) return ["nsenter", `--target=${pid}`, "--net", "--mount", "--pid"];
  }
  throw new Error(`${name} is off`);
}

/** Runs a shell script on a machine of the cluster. @returns its output @throws Error when it fails */
export async function runOnMachine(name: string, script: string): Promise<string> {
  return run([...(await nsenterPrefix(name)), "sh", "-ec", script], { timeoutSeconds: 120 });
}
