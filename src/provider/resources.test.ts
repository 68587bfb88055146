import { execFileSync } from "node:child_process";
import { afterEach, expect, test, vi } from "vitest";
import type { Action } from "../actions/action.js";
import { actions } from "../actions/registry.js";
import { acceptedIn } from "../actions/risks.js";
import { sleep } from "../runtime/poll.js";
import { logProgress, scopedCache } from "../runtime/scope.js";
import { appliedOutput } from "../state/applied.js";
import { Resources } from "./resources.js";

const urn = "urn:pulumi:prod::p::consortium:fabric:Channel$consortium:fabric:ChannelConfig::ch";
const secret = (value: unknown) => ({
  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
  value,
});
const inputs = { spec: { batch: 10 }, secrets: secret('{"key":"CANARY"}') };
const outputs = { applied: appliedOutput('{"batch":10}'), result: { revision: 1 } };

function providerOf(action: Partial<Action<unknown, unknown>>) {
  vi.spyOn(actions, "fabric:ChannelConfig").mockResolvedValue(action as never);
  const logged: string[] = [];
  return {
    logged,
    resources: new Resources((of, level, text) => logged.push(`${of.split("::")[3]} ${level} ${text}`)),
  };
}
afterEach(() => void vi.restoreAllMocks());

test("an action gets the secrets and the previous result, and the outputs have no secret", async () => {
  const run = vi.fn(async () => ({ revision: 2, waiting: undefined }));
  expect(await providerOf({ run }).resources.apply(urn, inputs, outputs)).toStrictEqual({
    applied: appliedOutput('{"batch":10}'),
    result: { revision: 2 },
  });
  expect(run).toHaveBeenCalledWith({ batch: 10 }, { key: "CANARY" }, { revision: 1 }, acceptedIn);
});

test.each([secret("CANARY"), { nested: [secret("CANARY")] }])(
  "a secret in the spec is refused, case %#",
  (spec) => expect(() => providerOf({}).resources.check(urn, { spec })).toThrow("contains a secret"),
);

test("a preview knows the applied spec only if no part of it is unknown", () => {
  const { resources } = providerOf({});
  expect(resources.preview(inputs)).toEqual({ applied: appliedOutput('{"batch":10}') });
  expect(resources.preview({ spec: { id: "04da6b54-80e4-46f7-96ec-b56ff0331ba9" } })).toEqual({});
});

test("a manual change differs in the refresh, but not in the update that follows it", async () => {
  const { resources } = providerOf({ observe: async () => ({ batch: "99\u001b" }) });
  const refreshed = (await resources.read(urn, inputs, outputs)) ?? {};
  expect(refreshed).toEqual({ ...outputs, observed: { batch: "99\\u001b" } });
  expect(resources.differs(urn, refreshed)).toBe(true);
  resources.check(urn, inputs);
  expect(resources.differs(urn, refreshed)).toBe(false);
});

test("a resource that waits for other owners differs in an update, but not in a refresh", async () => {
  const { resources } = providerOf({ observe: async () => ({}) });
  const waiting = (await resources.read(urn, inputs, { ...outputs, result: { waiting: [] } })) ?? {};
  expect(resources.differs(urn, waiting)).toBe(false);
  resources.check(urn, inputs);
  expect(resources.differs(urn, waiting)).toBe(true);
});

test("a read that fails keeps the outputs, and warns", async () => {
  const { resources, logged } = providerOf({ observe: () => Promise.reject(new Error("o1 is unreachable")) });
  const before = { ...outputs, observed: { batch: "99" } };
  expect(await resources.read(urn, inputs, before)).toEqual(before);
  expect(logged).toEqual(["ch warning not refreshed: o1 is unreachable"]);
});

test("concurrent actions have their own sanitised logs and caches", async () => {
  const cache = scopedCache<unknown>();
  const { resources, logged } = providerOf({
    async run(spec) {
      cache().set("key", spec);
      await sleep(1);
      logProgress(`${cache().get("key")}\u0007`);
    },
  });
  await Promise.all([1, 2].map((spec) => resources.apply(urn + spec, { spec })));
  expect(logged).toEqual(["ch1 progress 1\\u0007", "ch2 progress 2\\u0007"]);
});

test("a cancellation fails running and later actions", async () => {
  const run = vi.fn(() => new Promise(() => {}));
  const { resources } = providerOf({ run });
  const running = expect(resources.apply(urn, inputs)).rejects.toThrow("cancelled");
  await vi.waitUntil(() => run.mock.calls.length);
  await Promise.all([resources.cancel(), running]);
  await expect(resources.apply(urn, inputs)).rejects.toThrow("cancelled");
  expect(run).toHaveBeenCalledOnce();
});

test("every type that is read from a state exists, because a misspelt one would read as never deployed", () => {
  const pattern = '"(gate|index|images|quorum|server|kubernetes|fabric|fisco|wefe):[A-Z]\\w+"';
  const found = execFileSync("grep", ["-rhoE", pattern, "src", "components"], { encoding: "utf8" })
    .trim()
    .split("\n");
  expect(found.filter((quoted) => !(JSON.parse(quoted) in actions))).toEqual([]);
});

test.each([
  { given: "is gone", isGone: async () => true, read: undefined },
  { given: "exists", isGone: async () => false, read: outputs },
  { given: "cannot be observed", isGone: () => Promise.reject(new Error("unreachable")), read: outputs },
])("a refresh forgets a step only if its result is known to be gone: it $given", async ({ isGone, read }) => {
  expect(await providerOf({ isGone }).resources.read(urn, inputs, outputs)).toEqual(read);
});
