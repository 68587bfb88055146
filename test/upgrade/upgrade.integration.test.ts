/** Updates the states of each release with today's code. See "Upgrade policy" in CONTRIBUTING.md. */

import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import type { SimulatedStack } from "../support/simulated/stack.js";
import { isReplacementAnnounced } from "./announced.js";
import { fixtureStack, fixtures } from "./stack.js";

const names = readdirSync(fixtures, { recursive: true, encoding: "utf8" }).flatMap(
  (file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [],
);

/** Returns the volumes, containers and keys of a decrypted state, with values that a replacement changes and an alias does not. */
function durableResources(exported: string) {
  const resources: { type: string; id: string; outputs: Record<string, unknown> }[] =
    JSON.parse(exported).deployment.resources;
  return resources
    .filter(({ type }) => /^docker:.*:(Volume|Container)$|^tls:.*:PrivateKey$|^random:/.test(type))
    .map(({ type, id, outputs: { name, result, hex, privateKeyPem } }) =>
      JSON.stringify({ type, name, id, secret: privateKeyPem ?? result ?? hex }),
    );
}

test("this version has fixtures (npm run fixture)", () => {
  expect(names).toContain(`${manifest.version}/raft`);
});

/** Imports a fixture. @returns its stack, and a function that lists the volumes, containers and keys that are gone */
async function imported(name: string) {
  const stack = await fixtureStack("2025-01-02");
  const unpack = (path: string) => brotliDecompressSync(readFileSync(join(fixtures, path)));
  copyFileSync(join(fixtures, `${name}.yaml`), join(stack.folder, "Pulumi.sim.yaml"));
  for (const file of existsSync(join(fixtures, name)) ? readdirSync(join(fixtures, name)) : [])
    writeFileSync(join(stack.folder, file.replace(/\.br$/, "")), unpack(join(name, file)));
  const program = join(name, "program.mjs.br");
  if (existsSync(join(fixtures, program))) await stack.useProgram(unpack(program).toString());
  const state = unpack(`${name}.json.br`).toString();
  await stack.importState(JSON.parse(state));
  const before = durableResources(state);
  for (const part of [":Volume", ":Container", "plaintext"]) expect(before.join()).toContain(part);
  const lost = async () => {
    const after = durableResources(await stack.pulumi("stack", "export", "--show-secrets"));
    return before.filter((one) => !after.includes(one));
  };
  return { stack, lost };
}

/** Sees an update of a Kafka network without TLS refused, and adds the line that the error gives. */
async function stateMissingTls(stack: SimulatedStack): Promise<void> {
  await expect(stack.up()).rejects.toThrow("add `tls: false` to fabric.ordering");
  await stack.pulumi("config", "set", "--path", "consortium:fabric.ordering.tls", "false");
}

/** Sees an update of a 2.9 chain without a committee refused, and adds the line that the error gives. */
async function statePermissionControl(stack: SimulatedStack): Promise<void> {
  // The error has only the last lines, which the outputs would fill.
  const refused = stack.up("--suppress-outputs");
  await expect(refused).rejects.toThrow("genesis: { permissionControl: true }");
  await stack.pulumi("config", "set", "--path", "consortium:fisco.genesis.permissionControl", "true");
}

/** Sees an update of a federation with open ports refused, and adds the lines that the error gives. */
async function stateDefaultPasswords(stack: SimulatedStack): Promise<void> {
  await expect(stack.up("--suppress-outputs")).rejects.toThrow("defaultPasswords: unchanged");
  for (const side of ["union", "members.alpha"])
    await stack.pulumi("config", "set", "--path", `consortium:wefe.${side}.defaultPasswords`, "unchanged");
}

const timeout = 300_000;
const unfinished = names.filter((name) => name.endsWith("/unfinished"));

/** `npm run test:e2e` updates every state of the newest release, and these of the earlier ones. */
const isSampled = (name: string) =>
  name.startsWith(`${manifest.version}/`) || /\/(raft|component)$/.test(name);

for (const name of names.filter((one) => !unfinished.includes(one)))
  test(`an update from ${name} keeps every volume and key, and replaces only the announced containers`, {
    timeout,
    tags: isSampled(name) ? [] : ["full"],
  }, async () => {
    const { stack, lost } = await imported(name);
    if (name.endsWith("/wefe")) await statePermissionControl(stack);
    if (name.endsWith("/wefe")) await stateDefaultPasswords(stack);
    if (/^0\.[23]\.0\/kafka$/.test(name)) await stateMissingTls(stack);
    if (name.endsWith("/component")) {
      // Its settings are in the program, so commands read the applied ones.
      expect(await stack.consortium("firewall")).toContain("198.51.100.4");
      expect((await stack.plan()).stderr).toContain("run: pulumi preview");
    } else {
      const { code, stdout, stderr } = await stack.plan();
      expect(code, stdout + stderr).toBe(0);
    }
    const { text } = await stack.up();
    const gone = (await lost()).map((one): Record<"type" | "name", string> => JSON.parse(one));
    const serviceOf = (one: (typeof gone)[number]) => one.name.replace(/^(sim|ledger)-/, "");
    const isAnnounced = (one: (typeof gone)[number]) =>
      one.type.endsWith(":Container") && isReplacementAnnounced(name, serviceOf(one));
    expect(
      gone.filter((one) => !isAnnounced(one)),
      text,
    ).toEqual([]);
    // The replacement of a container runs its quorum check, which Pulumi also counts as replaced.
    const checks = gone.filter((one) => text.includes(`${serviceOf(one)}-quorum-check replaced`));
    expect(Number(/(\d+) replaced$/m.exec(text)?.[1] ?? 0), text).toBe(gone.length + checks.length);
    // The program of the fixture `machines` logs each change of a machine.
    expect(existsSync(join(stack.folder, "cloud.log")), text).toBe(false);
  });

test.each(unfinished)(
  "an update from %s names the command that continues the operation",
  { timeout },
  async (name) => {
    const { stack, lost } = await imported(name);
    await expect(stack.up()).rejects.toThrow(
      "Next: npx consortium recover node orderer2.example.com --stack sim",
    );
    expect(await lost()).toEqual([]);
    expect(await stack.pulumi("preview")).not.toMatch(/\d+ to (replace|delete)/);
  },
);

test("one update both upgrades WeFe from 0.2.0 and moves it into a program", {
  timeout,
  tags: ["full"],
}, async () => {
  const { stack, lost } = await imported("0.2.0/wefe");
  await statePermissionControl(stack);
  await stateDefaultPasswords(stack);
  await stack.useProgram(
    'import { Consortium } from "consortium";\nawait Consortium.fromStackFile("wefe");\n',
  );
  const { text } = await stack.up();
  const containers = Array(17).fill({
    type: expect.stringMatching(/:Container$/),
    name: expect.stringMatching(/^sim-(union|alpha)-/),
  });
  expect(
    (await lost()).map((one) => JSON.parse(one)),
    text,
  ).toMatchObject(containers);
  expect(text.match(/\d+ (replaced|deleted)/g)).toEqual(["17 replaced"]);
});
