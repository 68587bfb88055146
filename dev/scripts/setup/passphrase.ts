import { randomBytes } from "node:crypto";
import { access, mkdir, writeFile } from "node:fs/promises";
import { passphraseFile, stateFolder } from "../../tools/environment.js";

/** Creates the demo stacks' passphrase (mode 0600) and state directory, if they do not exist. */
export async function ensurePassphrase(): Promise<{ readonly outcome: "present" | "created" }> {
  await mkdir(stateFolder, { recursive: true });
  try {
    await access(passphraseFile);
    return { outcome: "present" };
  } catch {
    await writeFile(passphraseFile, `${randomBytes(32).toString("base64url")}\n`, {
      mode: 0o600,
      flag: "wx",
    });
    return { outcome: "created" };
  }
}
