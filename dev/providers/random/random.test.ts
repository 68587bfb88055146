import { compareSync } from "bcryptjs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type EngineClient, serveAndConnect } from "../rpc/harness.js";
import { isSecret, type Props, revealProps, unknown } from "../rpc/values.js";
import { randomPackage } from "./package.js";

const password = "random:index/randomPassword:RandomPassword";
const string = "random:index/randomString:RandomString";
const id = "random:index/randomId:RandomId";
const bytes = "random:index/randomBytes:RandomBytes";
const uuid = "random:index/randomUuid:RandomUuid";

let engine: EngineClient;
beforeAll(async () => {
  engine = await serveAndConnect(randomPackage("4.21.2"));
});
afterAll(() => engine.close());

const createRevealed = async (type: string, inputs: Props) =>
  revealProps((await engine.create(type, inputs)).outputs);

test("a password and its matching hash are secret", async () => {
  const { id: created, outputs } = await engine.create(password, { length: 20 });
  expect(created).toBe("none");
  expect(isSecret(outputs.result)).toBe(true);
  expect(isSecret(outputs.bcryptHash)).toBe(true);
  const { result, bcryptHash } = revealProps(outputs);
  expect(String(result)).toHaveLength(20);
  expect(compareSync(String(result), String(bcryptHash))).toBe(true);
});

test("random strings are not secret, and each one is different", async () => {
  const one = await engine.create(string, { length: 16 });
  const two = await engine.create(string, { length: 16 });
  expect(isSecret(one.outputs.result)).toBe(false);
  expect(one.outputs.result).not.toBe(two.outputs.result);
});

test.each([
  { inputs: { length: 200, special: false }, pattern: /^[A-Za-z0-9]{200}$/ },
  { inputs: { length: 200, special: false, upper: false, numeric: false }, pattern: /^[a-z]{200}$/ },
  {
    inputs: { length: 200, number: false, lower: false, upper: false, overrideSpecial: "_-" },
    pattern: /^[_-]{200}$/,
  },
])("with the inputs $inputs, all characters come from the enabled classes", async ({ inputs, pattern }) => {
  expect(String((await createRevealed(string, inputs)).result)).toMatch(pattern);
});

test("the result has the minimum number of characters from each class", async () => {
  const { result } = await createRevealed(string, {
    length: 8,
    minUpper: 2,
    minNumeric: 2,
    minSpecial: 2,
    minLower: 2,
  });
  expect(String(result).match(/[A-Z]/g)).toHaveLength(2);
  expect(String(result).match(/[0-9]/g)).toHaveLength(2);
  expect(String(result).match(/[a-z]/g)).toHaveLength(2);
});

test("an id encodes the same bytes in four formats, after its prefix", async () => {
  const { id: created, outputs } = await engine.create(id, { byteLength: 8, prefix: "net-" });
  const raw = Buffer.from(created, "base64url");
  expect(raw).toHaveLength(8);
  expect(outputs.hex).toBe(`net-${raw.toString("hex")}`);
  expect(outputs.b64Std).toBe(`net-${raw.toString("base64")}`);
  expect(outputs.dec).toBe(`net-${raw.readBigUInt64BE()}`);
});

test("random bytes are secret", async () => {
  const { outputs } = await engine.create(bytes, { length: 32 });
  expect(isSecret(outputs.base64) && isSecret(outputs.hex)).toBe(true);
  const { base64, hex } = revealProps(outputs);
  expect(Buffer.from(String(base64), "base64").toString("hex")).toBe(hex);
  expect(String(hex)).toHaveLength(64);
});

test("a UUID has the version 4 format", async () => {
  expect(String((await createRevealed(uuid, {})).result)).toMatch(
    /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/,
  );
});

test("any change replaces the value, but an explicit default is not a change", async () => {
  expect((await engine.diff(password, { length: 20 }, { length: 21 })).replaces).toEqual(["length"]);
  expect((await engine.diff(password, { length: 20 }, { length: 20, keepers: { a: "1" } })).replaces).toEqual(
    ["keepers"],
  );
  expect((await engine.diff(password, { length: 20 }, { length: 20, lower: true })).changes).toEqual([]);
});

test("the result is unknown in a preview", async () => {
  const { outputs } = await engine.create(password, { length: 20 }, "preview");
  expect(revealProps(outputs).result).toBe(unknown);
});

test.each([
  { inputs: { length: 0 }, message: "length must be at least 1" },
  { inputs: { length: 3, minUpper: 4 }, message: "length 3 is less than the 4 required characters" },
  { inputs: {}, message: "length is missing" },
  { inputs: { length: 3, size: 4 }, message: "random:index/randomString:RandomString has no input size" },
])("the inputs $inputs are rejected", async ({ inputs, message }) => {
  expect((await engine.check(string, inputs)).failures).toEqual([message]);
});

test("an unsupported resource type is rejected with an error that names it", async () => {
  await expect(engine.create("random:index/randomPet:RandomPet", {})).rejects.toMatchObject({
    message: expect.stringContaining(
      "resource type random:index/randomPet:RandomPet is not supported by the fallback provider for random",
    ),
  });
});
