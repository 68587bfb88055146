import { copyFile, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { parse } from "yaml";
import { findLeftovers } from "../support/hosts.js";
import type { Environment } from "./environment.js";

/** Deploys the settings that `init` has generated as a component of the user's own program, on one host. */
export async function operateComponent({ user }: Environment): Promise<void> {
  const { home } = user;
  const generated = (await readFile(join(home, "network/Pulumi.dev.yaml"), "utf8"))
    .replace(/# init: .*/, 'init: {function: init, args: [A, "10"]}')
    .replace(/# check: .*/, "check: {function: query, args: [A]}");
  const { config } = parse(generated);
  const settings = Object.fromEntries(
    Object.entries(config).map(([key, value]) => [key.split(":")[1], value]),
  );
  const program = (token: string, changed: object = {}) => `
    module.exports = async () => {
      new (require("@pulumi/random").RandomId)("database", { byteLength: 8, keepers: { token: "${token}" } }, { protect: true });
      const { Consortium } = await import("consortium");
      const network = await Consortium.create("network", ${JSON.stringify({ ...settings, data: "keep", ...changed })}, { stack: "ledger" });
      new (require("@pulumi/random").RandomId)("dependent", { byteLength: 8, keepers: { expiry: require("@pulumi/pulumi").jsonStringify(network.outputs.certificates) } });
    };`;
  await user.shell(".", "mkdir platform");
  await symlink(join(home, "network/node_modules"), join(home, "platform/node_modules"));
  await copyFile(join(home, "network/package.json"), join(home, "platform/package.json"));
  await writeFile(
    join(home, "platform/Pulumi.yaml"),
    "name: platform\nruntime: { name: nodejs, options: { typescript: false } }\nplugins: { providers: [{ name: consortium, path: node_modules/consortium/bin }] }\n",
  );
  await writeFile(join(home, "platform/index.js"), program("one"));
  await user.shell("platform", "pulumi stack init prod");
  await user.shell("platform", "pulumi up --yes --skip-preview");
  expect(await user.shell("platform", "npx consortium ledger verify --write")).toContain(
    "committed a transaction of mycc",
  );
  await user.shell(
    "platform",
    "npx consortium status && npx consortium drift && npx consortium sdk Bank --out app",
  );

  // An untargeted update would now fail, because it would replace the protected resource.
  const recover = "npx consortium recover node orderer2.example.com --with-data --yes";
  await writeFile(
    join(home, "platform/index.js"),
    program("two", { overrides: { peer: { env: { A: "b" } } } }),
  );
  expect(await user.shell("platform", `! ${recover}`)).toContain(
    "the program has changes that are not deployed",
  );
  await writeFile(join(home, "platform/index.js"), program("two"));
  await user.shell("platform", recover);
  for (const refusal of [/Remove the workloads first: (.*)/, /Destroy them first:\s+(.*::dependent.*)/]) {
    const text = await user.shell("platform", "! npx consortium network purge --stack prod --yes");
    expect(text).toMatch(refusal);
    await user.shell("platform", `${refusal.exec(text)?.[1]} --yes --skip-preview`);
  }
  await user.shell("platform", "npx consortium network purge --stack prod --yes");
  const state = JSON.parse(await user.shell("platform", "pulumi stack export")).deployment.resources;
  expect(state.filter(({ type }: { type: string }) => !/^pulumi:(pulumi|providers):/.test(type))).toEqual([
    expect.objectContaining({ urn: expect.stringMatching(/::database$/), protect: true }),
  ]);
  expect((await findLeftovers(["n2"])).n2).not.toContain("ledger-");
}
