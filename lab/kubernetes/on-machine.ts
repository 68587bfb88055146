import { readFile } from "node:fs/promises";
import { run } from "../../hosts/process.js";
import { processesOf } from "./power.js";

/** Returns the nsenter prefix that runs a command on a cluster machine. @throws Error if the machine is off */
async function entering(name: string): Promise<[string, ...string[]]> {
  for (const pid of await processesOf(name)) {
    const status = await readFile(`/proc/${pid}/status`, "utf8").catch(() => "");
    // The machine's init process.
    if (/^NSpid:.*\t1$/m.test(status)) return ["nsenter", `--target=${pid}`, "--net", "--mount", "--pid"];
  }
  throw new Error(`${name} is off`);
}

/** Runs a shell script on a machine of the cluster. @returns its output @throws Error when it fails */
export async function onMachine(name: string, script: string): Promise<string> {
  return run([...(await entering(name)), "sh", "-ec", script], { timeoutSeconds: 120 });
}
