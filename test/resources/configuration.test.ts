import * as pulumi from "@pulumi/pulumi";
import { afterEach, expect, test } from "vitest";
import { stringify } from "yaml";
import { Consortium } from "../../components/consortium.js";
import { stackFileSource } from "../../src/program/settings-source.js";
import { checkUpdate } from "../../src/program/update.js";
import { projectText, writeProject } from "../support/config/project.js";
import { underMocks } from "./program.js";
import { referencedStack } from "./stack.js";

type Settings = Readonly<Record<string, unknown>>;

const base = referencedStack();
const env = (variables: Settings) => ({ overrides: { peer: { env: variables } } });
const namespaced = (settings: Settings, write = (value: unknown) => value) =>
  Object.fromEntries(Object.entries(settings).map(([key, one]) => [`consortium:${key}`, write(one)]));
const stackFile = (settings: Settings = {}) => stringify({ config: namespaced({ ...base, ...settings }) });

const checkout = process.cwd();
afterEach(() => process.chdir(checkout));

/** Runs part of the program in a project, with the settings that the engine would pass. Returns its result or error. */
async function inProject(
  files: Record<string, string>,
  settings: Settings,
  secrets: string[],
  run: () => Promise<unknown>,
) {
  const folder = writeProject({ "Pulumi.yaml": projectText(), ...files });
  process.chdir(folder);
  let result: unknown;
  await underMocks("dev", async () => {
    const config = namespaced(settings, (one) => (typeof one === "string" ? one : JSON.stringify(one)));
    pulumi.runtime.setAllConfig(Object(config), secrets);
    result = await run().catch((error: Error) => error.message);
  });
  return result;
}

const check = () => checkUpdate(stackFileSource());
const plainKey = env({ API_KEY: "canary" });

test.each<[string, Record<string, string>, Settings, string]>([
  [
    "a setting outside config",
    { "Pulumi.dev.yaml": `${stackFile()}consortium:data: keep\n` },
    {},
    "[setting-ignored]",
  ],
  ["a misspelt namespace", { "Pulumi.dev.yaml": `${stackFile()}  consortum:ssh: {}\n` }, {}, "[namespace]"],
  [
    "the same after --config-file",
    { "Pulumi.pr.yaml": `${stackFile()}consortium:data: keep\n` },
    {},
    "[setting-ignored]",
  ],
  ["a plain secret", { "Pulumi.dev.yaml": stackFile(plainKey) }, plainKey, "pulumi config set --secret"],
  [
    "a plain secret after --config-file",
    { "Pulumi.pr.yaml": stackFile(plainKey) },
    plainKey,
    "--config-file Pulumi.pr.yaml",
  ],
  [
    "a plain secret of ESC",
    { "Pulumi.dev.yaml": `${stackFile()}environment: [a]\n` },
    plainKey,
    "fn::secret",
  ],
])("an update refuses %s", async (_, files, settings, text) => {
  const message = await inProject(files, { ...base, ...settings }, [], check);
  expect(message).toEqual(expect.stringContaining(text));
  expect(message).not.toContain("canary");
});

test("a shared variable stays public beside a secret of the stack", async () => {
  const files = {
    "Pulumi.yaml": projectText("consortium:overrides.peer.env.REGION: north"),
    "Pulumi.dev.yaml": stackFile(env({ API_KEY: { secure: "v1:a" } })),
  };
  const settings = { ...base, ...env({ API_KEY: "canary", REGION: "north" }) };
  const { plan, written } = Object(await inProject(files, settings, ["consortium:overrides"], check));
  expect(written.overrides).toEqual({ peer: { env: { API_KEY: "[secret]", REGION: "north" } } });
  expect(JSON.stringify(plan)).toContain('"REGION":"north"');
  expect(JSON.stringify(plan)).not.toContain("canary");
});

test.each<[string, Settings, Settings, string]>([
  [
    "configured settings that it is not passed",
    { overrides: { peer: { cpus: 1 } } },
    {},
    "[setting-ignored]",
  ],
  ["a plain secret", {}, plainKey, "pulumi.secret("],
])("Consortium.create refuses %s", async (_, configured, passed, text) => {
  const create = () => Consortium.create("network", Object({ ...base, ...passed }));
  expect(await inProject({}, configured, [], create)).toEqual(expect.stringContaining(text));
});
