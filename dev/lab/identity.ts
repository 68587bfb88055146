import { mkdir, readFile } from "node:fs/promises";
import { run, tryRun } from "../../src/runtime/process.js";
import { identityFile, labFolder } from "./lab.js";

/** Returns the lab's public SSH key. Generates the key pair on first use (ed25519, no passphrase, mode 0600). */
export async function ensureIdentity(): Promise<string> {
  await mkdir(labFolder, { recursive: true, mode: 0o700 });
  const found = await tryRun(["test", "-f", identityFile]);
  if (found.code !== 0) {
    await run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "consortium-lab", "-f", identityFile]);
  }
  return (await readFile(`${identityFile}.pub`, "utf8")).trim();
}
