import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { validateFile } from "../../src/cli/commands/validate.js";
import { planReport } from "../../src/operations/inspect/plan.js";
import { selecting, spawnCli, writeStackFile } from "../support/cli/cli.js";
import { canaryOf, newCanaryValue } from "./canary.js";

/* No offline command prints a plaintext password from the stack file, whether or not it is in the right field. */

const value = newCanaryValue("registry-login");
const { words } = canaryOf("registry-login", "registry login", [value]);
const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIExampleExampleExampleExampleExampleExampleE";
const login = { address: "registry.example.com", username: "reader" };

let folder = "";
let file = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "offline-"));
  file = writeStackFile(folder, { up1: { hostKey, port: 22 }, down1: { hostKey, port: 2222 } });
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Writes a value to `images.credentials`. */
function plant(credentials: unknown): void {
  const document = JSON.parse(readFileSync(file, "utf8")) as {
    config: { "consortium:images": Record<string, unknown> };
  };
  document.config["consortium:images"].credentials = credentials;
  writeFileSync(file, JSON.stringify(document));
}

const shows = (text: string) => words.some((word) => text.includes(word));

test("render, validate and firewall show no password", async () => {
  plant({ ...login, password: value });
  const called = [
    spawnCli(["render", ...selecting(file)], {}),
    spawnCli(["firewall", ...selecting(file)], {}),
  ];
  for (const { printed, ended } of called) {
    expect(await ended).toBe(0);
    expect(printed.stdout).not.toBe("");
    expect(shows(printed.stdout + printed.stderr)).toBe(false);
  }
  for (const form of ["text", "json"] as const) {
    const { status, output } = await validateFile(file, form);
    expect([form, status, output === "", shows(output)]).toEqual([form, 1, false, false]);
    expect(output).toContain("plain-secret");
  }
}, 120_000);

test.each([
  { title: "a string instead of the map", credentials: value },
  { title: "a list instead of the map", credentials: [login, value] },
  { title: "a misspelt key", credentials: { ...login, pasword: value } },
  { title: "a map instead of the password", credentials: { ...login, password: { value } } },
])("findings do not show the password if the credentials contain $title", async ({ credentials }) => {
  plant(credentials);
  for (const form of ["text", "json"] as const) {
    const { status, output } = await validateFile(file, form);
    expect([form, status, output.includes("images.credentials"), shows(output)]).toEqual([
      form,
      1,
      true,
      false,
    ]);
  }
  // `plan`, `preview` and `up` fail with this error.
  const refused = await planReport({ stack: "dev", label: "dev", file, folder }, new Date(), () => "").catch(
    String,
  );
  expect(refused).toContain("images.credentials");
  expect(refused).not.toContain(value);
});
