import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readKeyFile } from "./local.js";

const folder = mkdtempSync(join(tmpdir(), "key file-"));
const target = { host: "192.0.2.1", port: 22, user: "root", hostKey: "" };
const opensshReads = (path: string) => spawnSync("ssh-keygen", ["-y", "-P", "", "-f", path]).status === 0;

describe.each(["RFC4716", "PEM"])("a key in the format %s", (format) => {
  const original = join(folder, format);
  execFileSync("ssh-keygen", ["-q", "-t", "ecdsa", "-m", format, "-N", "", "-f", original]);
  const clean = readFileSync(original, "utf8");

  test.each([
    ["as it was created", clean],
    ["with CRLF", clean.replaceAll("\n", "\r\n")],
    ["with a byte order mark", `\ufeff${clean}`],
    ["without a final newline", clean.trimEnd()],
    ["after an empty line", `\n${clean}`],
    ["before an empty line", `${clean}\n`],
    ["with spaces at the ends of its lines", clean.replaceAll("\n", " \n")],
    ["indented", clean.replace(/^(?=.)/gm, "  ")],
    ["in UTF-16", Buffer.from(`\ufeff${clean.replaceAll("\n", "\r\n")}`, "utf16le")],
  ])("%s is accepted only if OpenSSH reads it, and otherwise repaired by the remedy", async (_, content) => {
    const path = join(folder, "saved");
    writeFileSync(path, content, { mode: 0o600 });
    const remedy = await readKeyFile(target, path).then(
      () => undefined,
      (error: Error) => error.message.split("OpenSSH rejects it. Run: ")[1],
    );
    expect(remedy === undefined).toBe(opensshReads(path));
    execFileSync("sh", ["-c", remedy ?? ":"]);
    expect(opensshReads(path)).toBe(true);
    await expect(readKeyFile(target, path)).resolves.toContain("PRIVATE KEY");
  });
});
