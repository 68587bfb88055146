import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { requireListed } from "./jars.js";

/** The SHA-256 of the text "one", from `printf one | sha256sum`. */
const sumOfOne = "7692c3ad3540bb803c020b3aee66cd8887123234ea0c6e7143c0add73ff431ed";

let folder = "";
let list = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "jars-"));
  list = `${folder}.sha256`;
  writeFileSync(join(folder, "one.jar"), "one");
});
afterEach(() => {
  rmSync(folder, { recursive: true });
  rmSync(list);
});

test.each([
  { what: "a listed jar", listed: `${sumOfOne}  one.jar\n`, used: true },
  {
    what: "a listed jar while another listed jar is missing",
    listed: `${sumOfOne}  one.jar\n${sumOfOne}  two.jar\n`,
    used: true,
  },
  { what: "a jar with a different checksum", listed: `${"a".repeat(64)}  one.jar\n`, used: false },
  { what: "an unlisted jar", listed: `${sumOfOne}  two.jar\n`, used: false },
])("checks $what (accepted: $used)", async ({ listed, used }) => {
  writeFileSync(list, listed);
  if (used) await requireListed(folder, list);
  else await expect(requireListed(folder, list)).rejects.toThrow(`\n${sumOfOne}  one.jar\n`);
});
