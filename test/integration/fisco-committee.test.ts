/** Runs the committee's action against the permission model of the 2.9 stub. */
import { afterEach, expect, test, vi } from "vitest";
import { encodeCall, hexOf, precompiled, Values } from "../../dev/lab/stubs/fisco/abi.js";
import { Contracts } from "../../dev/lab/stubs/fisco/state.js";
import { fiscoCommittee, fiscoCommitteePreview } from "../../src/actions/fisco/committee.js";
import * as membership from "../../src/actions/fisco/membership.js";
import * as sealer from "../../src/actions/fisco/sealer.js";
import * as lease from "../../src/actions/records/lease.js";
import * as runtime from "../../src/runtime/create-runtime.js";
import { observedChain } from "../support/topology/fisco/health.js";

afterEach(() => vi.restoreAllMocks());

const admin = `0x${"aa".repeat(20)}`;
const client = `0x${"0c".repeat(20)}`;
const ids = [..."1234"].map((digit) => digit.repeat(128));
const withAddress = (method: string, account: string) =>
  encodeCall(`${method}(address)`) + account.slice(2).padStart(64, "0");

const calls = {
  removeNode: [0x1003, encodeCall("remove(string)", "4".repeat(128))],
  changeSetting: [0x1000, encodeCall("setValueByKey(string,string)", "tx_count_limit", "1")],
  permitItself: [0x1005, encodeCall("insert(string,string)", "_sys_consensus_", client)],
  reserveDeployment: [0x1005, encodeCall("insert(string,string)", "_sys_tables_", client)],
  joinCommittee: [0x1008, withAddress("grantCommitteeMember", client)],
  leaveCommittee: [0x1008, withAddress("revokeCommitteeMember", client)],
  removeAdmin: [0x1008, withAddress("revokeCommitteeMember", admin)],
  registerName: [0x1004, encodeCall("insert(string,string,string,string)", "A", "1", client, "[]")],
} as const;

/** @param liar a sealer that reports an empty chain */
function chain(liar?: string) {
  const contracts = new Contracts(ids);
  const execute = (from: string, to: string, data: string) =>
    contracts.execute({ from, to, data, hash: "0x1", nonce: "1", blockLimit: 9 });
  const send = (from: string, call: keyof typeof calls) =>
    new Values(execute(from, precompiled(calls[call][0]), calls[call][1]).output).number(0);
  vi.spyOn(runtime, "createRuntime").mockReturnValue({ to: async () => ({}) } as never);
  vi.spyOn(lease, "createUpLease").mockReturnValue({} as never);
  vi.spyOn(lease, "withLease").mockImplementation((_lease, _connections, _end, work) => work());
  vi.spyOn(membership, "observeChain").mockResolvedValue(observedChain("1 1 1 1"));
  vi.spyOn(sealer, "transportOf").mockImplementation((_service, { name }) => async (request) => {
    const { to, data } = JSON.parse(request).params[1];
    const { output } = (name === liar ? new Contracts(ids) : contracts).call(to, data);
    return JSON.stringify({ id: 1, jsonrpc: "2.0", result: { status: "0x0", output } });
  });
  const sent: string[] = [];
  vi.spyOn(membership, "applyChange").mockImplementation(
    async (_spec, _secrets, _runtime, _sender, { text, call }) => {
      const { output } = execute(admin, `0x${call.to}`, hexOf(call.input));
      membership.refuseFailure(text, { block: 1, status: 0, output, events: [] }, { version: "2.9.1" });
      return sent.push(text);
    },
  );
  const members = [..."1234"].map((name) => ({ name }));
  const spec = { chain: { version: "2.9.1", groupId: 1 }, quorum: { members }, admin } as never;
  return {
    send,
    sent,
    deploy: () => execute(client, "", "0x00").status,
    preview: () => fiscoCommitteePreview.run(spec, {}),
    run: () => fiscoCommittee.run(spec, {}),
    drift: () => fiscoCommittee.observe?.(spec, {}),
  };
}

test("afterwards, a client can use contracts, but cannot change members, settings or permissions", async () => {
  const { send, sent, deploy, preview, run, drift } = chain();
  expect(send(client, "changeSetting")).toBe(1);
  expect(await drift()).toEqual({
    committee: "any account",
    membership: "any account",
    settings: "any account",
  });
  const listed = await preview();
  await run();
  await run();
  expect([sent, sent.length, await drift()]).toEqual([listed, 1, {}]);
  const denied = [
    "removeNode",
    "changeSetting",
    "permitItself",
    "reserveDeployment",
    "joinCommittee",
    "removeAdmin",
  ] as const;
  expect(denied.map((call) => send(client, call))).toEqual([-50000, -50000, -50000, -50000, -52002, -52002]);
  expect([deploy(), send(client, "registerName"), send(admin, "removeNode")]).toEqual(["None", 1, 1]);
});

test("a permission that a client has granted itself is revoked", async () => {
  const { send, sent, run } = chain();
  expect(send(client, "permitItself")).toBe(1);
  await run();
  expect(sent.at(-1)).toBe(`${client} loses its permission for _sys_consensus_`);
  expect(send(client, "removeNode")).toBe(-50000);
});

test("another committee fails the preview and the update, until it follows the remedy", async () => {
  const { send, sent, preview, run, drift } = chain();
  send(client, "joinCommittee");
  for (const step of [preview, run])
    await expect(step()).rejects.toThrow(/is 0x0c0c.*revokeCommitteeMember/s);
  expect(sent).toEqual([]);
  send(client, "leaveCommittee");
  await run();
  expect(await drift()).toEqual({});
});

test("a member that the admin account has added stays, and is drift until both have voted it out", async () => {
  const { send, sent, run, drift } = chain();
  await run();
  send(admin, "joinCommittee");
  await run();
  expect([sent.length, (await drift())?.committee]).toEqual([1, `${client}, ${admin}`]);
  for (const member of [admin, client]) send(member, "leaveCommittee");
  expect(await drift()).toEqual({});
});

test("one sealer's response does not decide", async () => {
  const { send, drift } = chain("1");
  send(client, "joinCommittee");
  await expect(drift()).rejects.toThrow("they differ between 1 and 2");
});
