import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";

/** The text of a project file whose program is the package's. */
export const projectText = (config = "", name = "bank") =>
  `name: ${name}\nruntime: nodejs\n${config && `config:\n${config.replace(/^/gm, "  ")}\n`}`;

/** Writes files into a directory that exists until the test ends. `index.js` deploys the stack files. */
export function writeProject(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), "consortium-project-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ "index.js": 'import("consortium/program");\n', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
