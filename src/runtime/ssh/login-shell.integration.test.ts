import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { startAgent, type TestAgent } from "../../../test/support/runtime/ssh-server.js";
import { haveSshd, startSshd } from "../../../test/support/runtime/sshd.js";
import { dial } from "./dial.js";
import { loginCommand, MarkedOutput } from "./login-shell.js";
import { quote } from "./quote.js";

const shells = ["sh", "bash", "tcsh", "fish"].map((name) => `/usr/bin/${name}`).filter(existsSync);

test.each(shells)("%s passes any command to sh unchanged", async (shell) => {
  const word = fc.string({ unit: fc.constantFrom(..."'\"\\!\n\t $`*%#~{}();|&0c7é漢") });
  await fc.assert(
    fc.property(fc.array(word, { minLength: 20, maxLength: 20 }), (words) => {
      const line = loginCommand(`printf '<%s>' ${words.map(quote).join(" ")}`);
      const { stdout } = spawnSync(shell, ["-c", line]);
      expect(String(new MarkedOutput("stdout").push(stdout))).toBe(words.map((one) => `<${one}>`).join(""));
    }),
    { numRuns: 15 },
  );
});

test("the start marker is found wherever the output is split", () => {
  const printed = Buffer.from("Welcome\nconsortium-stdout-starts\n42\n");
  for (let at = 0; at <= printed.length; at++) {
    const marked = new MarkedOutput("stdout");
    const output = `${marked.push(printed.subarray(0, at))}${marked.push(printed.subarray(at))}`;
    expect([marked.preamble, output]).toEqual(["Welcome\n", "42\n"]);
  }
});

describe.skipIf(!haveSshd)("on an OpenSSH server", () => {
  let agent: TestAgent;
  beforeAll(async () => {
    agent = await startAgent();
    vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await agent.close();
  });

  async function serverThatRuns(command: string) {
    const server = await startSshd({ authorized: agent.publicKey, settings: [`ForceCommand ${command}`] });
    onTestFinished(() => server.close());
    return server;
  }

  async function connectionTo(command: string) {
    const connection = await dial((await serverThatRuns(command)).target);
    onTestFinished(() => connection.close());
    return connection;
  }

  const noisy = (shell: string) => `echo Welcome; echo warning >&2; exec ${shell} -c "$SSH_ORIGINAL_COMMAND"`;

  test.each(shells)("the greeting of %s is not part of a command's output", async (shell) => {
    const connection = await connectionTo(noisy(shell));
    expect(await connection.exec("cat\necho 'two!' >&2\nexit 3", { stdin: "one" })).toEqual({
      code: 3,
      stdout: "one",
      stderr: "two!\n",
      preamble: "Welcome\n",
    });
  });

  test("a forced command is reported with its text, even if it succeeds", async () => {
    const connection = await connectionTo("echo This account is currently not available.");
    await expect(connection.exec("true")).rejects.toMatchObject({
      failure: "shell",
      message: expect.stringContaining("(exit status 0): This account is currently not available."),
    });
  });
});
