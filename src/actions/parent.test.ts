import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFile, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

/** Runs `node ARG …` in a shell, kills the shell once `word` is printed, and returns the output. */
async function outputAfterShellKill(word: string, ...args: readonly string[]) {
  // The trailing command prevents the shell from exec-ing node.
  const shell = spawn("sh", ["-c", `node "$@"; true`, "sh", ...args], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const closed = once(shell, "close");
  let output = "";
  for await (const chunk of shell.stdout) {
    output += String(chunk);
    if (output.includes(word)) shell.kill("SIGKILL");
  }
  await closed;
  return { reported: output, shell: shell.pid };
}

test("a step exits when its shell is killed, has time to clean up, and closes its pipe", async () => {
  const waits = `
    import { exitWithParent } from "./src/actions/parent.ts";
    process.once("SIGTERM", () => {
      setTimeout(() => process.stdout.write("tidied up\\n", () => process.exit(1)), 500);
    });
    exitWithParent(process.ppid);
    setTimeout(() => {}, 3_600_000);
    process.stdout.write("waiting\\n");`;
  const { reported } = await outputAfterShellKill(
    "waiting",
    "--import",
    "tsx",
    "--input-type=module",
    "-e",
    waits,
  );
  expect(reported).toBe("waiting\ntidied up\n");
});

test("a step records its parent shell even if the shell is killed while the step is loading", async () => {
  const folder = await mkdtemp(join(tmpdir(), "consortium-steps-"));
  const bundle = join(folder, "dist");
  await mkdir(join(folder, "bin"), { recursive: true });
  await mkdir(bundle, { recursive: true });
  for (const program of ["bin/bundle.mjs", "bin/action.mjs"]) await copyFile(program, join(folder, program));
  await writeFile(
    join(bundle, "actions-main.mjs"),
    `process.stdout.write("loading\\n");
    await new Promise((resolve) => setTimeout(resolve, 500));
    export const runCommand = (name, parent) => process.stdout.write(name + " of " + parent + "\\n");`,
  );
  const { reported, shell } = await outputAfterShellKill("loading", join(folder, "bin/action.mjs"), "ready");
  await rm(folder, { recursive: true });
  expect(reported).toBe(`loading\nready of ${shell}\n`);
});

test("a step exits when its parent exited before the first check", async () => {
  const late = `
    import { exitWithParent } from "./src/actions/parent.ts";
    process.once("SIGTERM", () => process.stdout.write("ended\\n", () => process.exit(1)));
    exitWithParent(0);
    setTimeout(() => {}, 3_600_000);`;
  const { reported } = await outputAfterShellKill(
    "ended",
    "--import",
    "tsx",
    "--input-type=module",
    "-e",
    late,
  );
  expect(reported).toBe("ended\n");
});
