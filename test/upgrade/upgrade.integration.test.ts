/** Updates the states of each release with today's code. See "Upgrade policy" in CONTRIBUTING.md. */

import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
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

test.each(names)(
  "an update from %s keeps every volume, container and key",
  { timeout: 300_000 },
  async (name) => {
    const stack = await fixtureStack("2025-01-02");
    copyFileSync(join(fixtures, `${name}.yaml`), join(stack.folder, "Pulumi.sim.yaml"));
    const state = brotliDecompressSync(readFileSync(join(fixtures, `${name}.json.br`))).toString();
    writeFileSync(join(stack.folder, "state.json"), state);
    await stack.pulumi("stack", "import", "--file", "state.json");
    const before = durableResources(state);
    for (const part of [":Volume", ":Container", "plaintext"]) expect(before.join()).toContain(part);

    const { code, stdout, stderr } = await stack.plan();
    expect(code, stdout + stderr).toBe(0);
    const { text } = await stack.up();
    const after = durableResources(await stack.pulumi("stack", "export", "--show-secrets"));
    expect(
      before.filter((one) => !after.includes(one)),
      text,
    ).toEqual([]);
  },
);
