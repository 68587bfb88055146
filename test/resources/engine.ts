/**
 * Runs the program as an update of a deployed stack. Pulumi's mocks run no hook and delete nothing, so this does both, for
 * the resources that a test declares changed. The actions are stubs. Import this module before any other.
 */

import { randomBytes } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import type * as pulumi from "@pulumi/pulumi";
import { MockMonitor } from "@pulumi/pulumi/runtime/mocks.js";
import { expect, vi } from "vitest";
import { requestDeletion } from "../../src/actions/gates/deletion.js";
import type { GateMember } from "../../src/actions/specs.js";
import { formatRecord } from "../../src/state/records.js";
import { type StoredResource, storedAction, storedRecord, storedResource } from "../support/state/stored.js";
import { testCa } from "../support/test-ca.js";
import { runProgram, underMocks } from "./program.js";

export interface Situation {
  /** The state, apart from the network's ID. */
  readonly state?: readonly StoredResource[];
  /** The names of the resources that the engine creates, or updates in place. */
  readonly created?: readonly string[];
  readonly updated?: readonly string[];
  /** The members whose containers it replaces, with their quorums. */
  readonly replaced?: Readonly<Record<string, string>>;
  /** The members that it deletes early, by the resource whose replacement causes that. */
  readonly dependants?: Readonly<Record<string, { readonly member: string; readonly quorum: string }>>;
  /** Set if the state has this plan, so that the check for a stale state is deferred until the first change. */
  readonly isPlanUnchanged?: true;
  /** What actions return or throw. Default: `{}`. */
  readonly results?: Readonly<Record<string, unknown>>;
  /** Runs before the program, whose modules are loaded again for each update. */
  arrange?(): Promise<unknown>;
  /** Runs instead of the program. */
  program?(): Promise<void>;
  /** Outputs by the name of their resource. */
  readonly outputs?: Readonly<Record<string, Record<string, unknown>>>;
}

const engine = vi.hoisted(() => ({
  hooks: new Map<string, pulumi.ResourceHookFunction>(),
  run: async (_action: string, _spec: object): Promise<unknown> => ({}),
}));

vi.mock("@pulumi/pulumi", async (original) => {
  const sdk = await original<typeof pulumi>();
  class ResourceHook extends sdk.ResourceHook {
    constructor(...args: ConstructorParameters<typeof sdk.ResourceHook>) {
      super(...args);
      engine.hooks.set(args[0], args[1]);
    }
  }
  return { ...sdk, ResourceHook, runtime: { ...sdk.runtime, hasEngine: () => true } };
});

vi.mock("../../src/actions/registry.js", () => {
  const loadAction = async (action: string) => ({ run: (spec: object) => engine.run(action, spec) });
  return { loadAction, actions: new Proxy({}, { get: (_, action: string) => () => loadAction(action) }) };
});

const { certificate } = await (await testCa()).issue("any");
const revision = { digest: "0000000000000000", identities: [], imageIds: {} };
const { invoke, registerResource } = MockMonitor.prototype;

/** Returns the member, service or quorum that an action is about. */
function subjectOf({
  member,
  service,
  restarted,
  peer,
  quorum,
  name,
}: ReturnType<typeof JSON.parse>): string {
  return member?.name ?? member ?? service ?? restarted ?? peer ?? quorum?.name ?? name ?? "";
}

/**
 * Runs one update.
 * @param events receives each action when it has finished, as `ACTION SUBJECT`, and `stop`, `change` or `keep` with a resource's name
 */
export async function update(config: Record<string, unknown>, situation: Situation, events: string[] = []) {
  const { state = [], created = [], updated = [], replaced = {}, results = {}, outputs = {} } = situation;
  // It names the socket on which the program checks deletions.
  const network = randomBytes(8).toString("hex");
  const previous = [
    storedResource("random:index/randomId:RandomId", "fabric-id", { hex: network }),
    ...(situation.isPlanUnchanged
      ? [storedAction("index:Revision", revision), storedRecord(formatRecord.name, formatRecord.input)]
      : []),
    ...state,
  ];
  const old: Record<string, Record<string, unknown>> = { ...outputs };

  engine.run = async (action, spec) => {
    // A caller that does not wait for the action would get ahead of its event.
    for (let turn = 0; turn < 5; turn++) await setImmediate();
    events.push(`${action} ${subjectOf(spec)}`.trim());
    for (const { name } of Object(spec).channels?.channels ?? []) events.push(`${events.at(-1)} for ${name}`);
    const given = results[action] ?? (action === "untracked-containers" ? [] : {});
    const result = typeof given === "function" ? given(spec) : given;
    if (result instanceof Error) throw result;
    return result;
  };
  vi.spyOn(MockMonitor.prototype, "invoke").mockImplementation(async function (
    this: MockMonitor,
    request,
    done,
  ) {
    if (!request.getTok().endsWith("readStackResourceOutputs")) return invoke.call(this, request, done);
    const found = { outputs: Object.fromEntries(previous.map((one) => [one.urn, one])) };
    done(null, { getReturn: () => ({ toJavaScript: () => found }) });
  });
  vi.spyOn(MockMonitor.prototype, "registerResource").mockImplementation(async function (
    this: MockMonitor,
    request,
    done,
  ) {
    const name: string = request.getName();
    const urn = previous.find((one) => one.name === name)?.urn ?? name;
    const runHooks = async (names: readonly string[] = []) => {
      for (const hook of names) await engine.hooks.get(hook)?.({ name, urn } as pulumi.ResourceHookArgs);
    };
    const member = name.replace(/^test-/, "");
    const quorum = member !== name && replaced[member];
    if (request.getType().endsWith(":RandomId") && name.endsWith("-id")) old[name] = { hex: network };
    if (request.getType().endsWith(":LocallySignedCert")) old[name] ??= { certPem: certificate };
    try {
      const deleted = quorum ? { member, quorum } : situation.dependants?.[name];
      if (deleted) {
        await requestDeletion.run(
          { ...deleted, network, member: { name: deleted.member } as GateMember },
          {},
        );
        events.push(`stop ${deleted.member}`);
      }
      if (quorum || created.includes(name)) await runHooks(request.getHooks()?.getBeforeCreateList());
      if (updated.includes(name)) {
        await runHooks(request.getHooks()?.getBeforeUpdateList());
        await runHooks(request.getHooks()?.getAfterUpdateList());
      }
      events.push(`${quorum || [...created, ...updated].includes(name) ? "change" : "keep"} ${name}`);
    } catch (error) {
      events.push(`refuse ${name}: ${(error as Error).message}`);
    }
    return registerResource.call(this, request, done);
  });

  const listeners = process.listeners("beforeExit");
  vi.resetModules();
  try {
    if (situation.isPlanUnchanged)
      vi.spyOn(await import("../../src/program/revision.js"), "planDigest").mockReturnValue(revision.digest);
    await situation.arrange?.();
    await (situation.program ? underMocks("test", situation.program, old) : runProgram("test", config, old));
  } finally {
    // The program would print its summary when the tests end.
    for (const one of process.listeners("beforeExit"))
      if (!listeners.includes(one)) process.off("beforeExit", one);
  }
  return events;
}

/** Expects that an update has finished a check before it reached a change. */
export function expectBefore(events: readonly string[], check: string, change: string): void {
  expect(events).toContain(change);
  expect(events.slice(0, events.indexOf(change))).toContain(check);
}
