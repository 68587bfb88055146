import { describe, expect, test } from "vitest";
import { checkInputs, decodeConfig } from "./check.js";
import { serveAndConnect } from "./harness.js";
import { InitError, type Kind, type ProviderPackage } from "./kind.js";
import { type Props, secret, unknown } from "./values.js";

const kind: Kind = {
  required: ["image"],
  optional: ["name", "size"],
  refused: { cluster: "it needs a swarm" },
  computed: ["made"],
  secretOutputs: ["made"],
  autonamed: true,
  replaces: (key) => key === "image",
  create: async (_, inputs) => {
    const created = { id: "id1", outputs: { made: "yes" } };
    if (inputs.text("image") === "sick")
      throw new InitError(created, `not healthy, though ${inputs.text("size")}`);
    if (inputs.text("image") === "broken") throw new Error(`broken: ${inputs.text("size")}`);
    return created;
  },
};
const pkg: ProviderPackage = {
  name: "p",
  version: "1.0.0",
  instance: () => ({ kinds: { "p:index:Thing": kind } }),
};
const type = "p:index:Thing";
const check = (news: Props, olds: Props = {}, seed = 1) =>
  checkInputs(kind, type, "urn:pulumi:s::p::p:index:Thing::web", Uint8Array.of(seed), olds, news);

describe("names", () => {
  test("the default name is the logical name plus 7 hex digits derived from the seed", () => {
    const { inputs } = check({ image: "i" });
    expect(inputs.name).toMatch(/^web-[0-9a-f]{7}$/);
    expect(check({ image: "i" }).inputs.name).toBe(inputs.name);
    expect(check({ image: "i" }, {}, 2).inputs.name).not.toBe(inputs.name);
  });

  test("a previously generated name is reused", () => {
    expect(check({ image: "i" }, { name: "web-0123456", __defaults: ["name"] }).inputs.name).toBe(
      "web-0123456",
    );
  });

  test("removing an explicit name generates a new one", () => {
    expect(check({ image: "i" }, { name: "mine" }).inputs.name).toMatch(/^web-[0-9a-f]{7}$/);
  });

  test("an explicit name is unchanged", () => {
    expect(check({ image: "i", name: "mine" }).inputs).toEqual({ image: "i", name: "mine" });
  });

  test("only an unchanged explicit name forces delete-before-replace", async () => {
    const engine = await serveAndConnect(pkg);
    const diff = (olds: Props, news: Props) => engine.diff(type, olds, news);
    expect((await diff({ image: "a", name: "n" }, { image: "b", name: "n" })).deleteBeforeReplace).toBe(true);
    expect((await diff({ image: "a", name: "n" }, { image: "b", name: "m" })).deleteBeforeReplace).toBe(
      false,
    );
    const created = { name: "web-0", __defaults: ["name"] };
    expect((await diff({ image: "a", ...created }, { image: "b", ...created })).deleteBeforeReplace).toBe(
      false,
    );
    engine.close();
  });
});

test.each([
  { news: {}, message: "image is missing" },
  { news: { image: "i", colour: "red" }, message: "p:index:Thing has no input colour" },
  {
    news: { image: "i", cluster: {} },
    message: "cluster is not supported by the fallback provider: it needs a swarm",
  },
])("the inputs $news are rejected", ({ news, message }) => {
  expect(check(news).refusals.map(({ reason }) => reason)).toEqual([message]);
});

test("an unknown value does not count as missing", () => {
  expect(check({ image: unknown }).refusals).toEqual([]);
});

test("provider inputs are decoded from JSON, and plain strings are unchanged", () => {
  expect(
    decodeConfig({
      host: "ssh://h",
      sshOpts: '["-o","A=b"]',
      flag: "true",
      auth: secret('[{"password":"p"}]'),
    }),
  ).toEqual({
    host: "ssh://h",
    sshOpts: ["-o", "A=b"],
    flag: true,
    auth: [{ password: "p" }],
  });
});

describe("over gRPC", () => {
  test("secret inputs and outputs remain marked as secret", async () => {
    const engine = await serveAndConnect(pkg);
    const { outputs } = await engine.create(type, { image: "i", size: secret("large-one") });
    expect(outputs).toEqual({ image: "i", size: secret("large-one"), made: secret("yes") });
    engine.close();
  });

  test("an initialisation error reports the id, outputs and reason", async () => {
    const engine = await serveAndConnect(pkg);
    await expect(engine.create(type, { image: "sick", size: secret("large-one") })).rejects.toEqual({
      message: "not healthy, though large-one",
      init: {
        id: "id1",
        properties: { image: "sick", size: secret("large-one"), made: secret("yes") },
        reasons: ["not healthy, though large-one"],
      },
    });
    await expect(engine.create(type, { image: "broken", size: secret("large-one") })).rejects.toEqual({
      message: "broken: large-one",
    });
    engine.close();
  });
});
