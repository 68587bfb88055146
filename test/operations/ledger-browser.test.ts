/** What the block browser shows of a ledger whose clients, partners or peer are hostile. */

import { createHash, randomBytes } from "node:crypto";
import { common, ledger, peer } from "@hyperledger/fabric-protos";
import { expect, onTestFinished, test, vi } from "vitest";
import { asAnyMember, readDescribed } from "../../src/operations/fabric/blocks.js";
import { LedgerCount } from "../../src/operations/inspect/ledger-totals.js";
import { readWindow } from "../../src/operations/inspect/ledger-window.js";
import { configEnvelope } from "../../src/protocols/fabric/blocks/envelope.js";
import { applyUpdate } from "../../src/protocols/fabric/blocks/history.js";
import {
  configOf,
  configUpdate,
  proposalOf,
  transactionOf,
  updateEnvelope,
} from "../../src/protocols/fabric/blocks/index.js";
import { create, encode } from "../../src/protocols/fabric/blocks/message.js";
import { peerOrganizationPolicies, policyOf } from "../../src/protocols/fabric/blocks/policy/policies.js";
import { describeBlock } from "../../src/protocols/fabric/browser/block.js";
import { describeChannel } from "../../src/protocols/fabric/browser/governance.js";
import { writeDefinition } from "../../src/protocols/fabric/definition-message.js";
import { abridged, type DescribedBlock, transactionFields } from "../../src/protocols/ledger.js";
import { type Edit, groupAt } from "../support/protocols/blocks/edits.js";
import { inMsp, setPolicy } from "../support/protocols/blocks/hostile.js";
import { origin } from "../support/protocols/blocks/network.js";
import { signLocally, signUpdate } from "../support/protocols/blocks/signed.js";
import { firstBlock, org1, partner } from "./support/channels.js";

const genesis = firstBlock("trade");
const details = { depth: "details" } as const;
const { kvrwset, TxReadWriteSet, NsReadWriteSet } = ledger.rwset;

function blockOf(number: number, dataList: Uint8Array[], codes = [0]): Uint8Array {
  const dataHash = createHash("sha256").update(Buffer.concat(dataList)).digest();
  return encode(common.Block, {
    header: create(common.BlockHeader, { number, dataHash }),
    data: create(common.BlockData, { dataList }),
    metadata: create(common.BlockMetadata, { metadataList: [Buffer.of(), Buffer.of(), Buffer.from(codes)] }),
  });
}

function transaction(
  chaincode: string,
  name: string,
  args: (string | Uint8Array)[],
  rwset: Uint8Array = Buffer.of(),
  creator = org1.admin,
) {
  const proposal = proposalOf({ channel: "trade", chaincode, function: name, args }, creator, {
    ...origin,
    nonce: randomBytes(24),
  });
  const results = encode(TxReadWriteSet, {
    nsRwsetList: [create(NsReadWriteSet, { namespace: chaincode, rwset })],
  });
  const action = encode(peer.ChaincodeAction, {
    results,
    chaincodeId: create(peer.ChaincodeID, { name: chaincode }),
  });
  const payload = encode(peer.ProposalResponsePayload, { extension$: action });
  const response = create(peer.ProposalResponse, { payload, endorsement: new peer.Endorsement() });
  return signLocally(
    creator,
    transactionOf(signLocally(creator, proposal), [response]) ?? expect.unreachable(),
  );
}

const described = (envelope: Uint8Array) => describeBlock(blockOf(1, [envelope]), details).transactions[0];

test("a conflict shows the versions that it read, next to a malformed transaction", () => {
  const version = create(kvrwset.Version, { blockNum: 3, txNum: 2 });
  const readsList = [create(kvrwset.KVRead, { key: "A", version }), create(kvrwset.KVRead, { key: "new" })];
  const rangeQueriesInfoList = [create(kvrwset.RangeQueryInfo, { startKey: "a", endKey: "c" })];
  const conflict = transaction(
    "mycc",
    "move",
    ["A"],
    encode(kvrwset.KVRWSet, { readsList, rangeQueriesInfoList }),
  );
  expect(
    describeBlock(blockOf(4, [conflict, Buffer.of(10, 200, 1)], [11, 2]), details).transactions,
  ).toMatchObject([
    {
      status: "MVCC_READ_CONFLICT",
      isValid: false,
      sender: "Org1MSP",
      details: {
        creator: "admin (Org1MSP)",
        args: ["A"],
        reads: [
          { key: "A", versionBlock: 3, versionIndex: 2 },
          { key: "new", versionBlock: null },
        ],
        rangeReads: [{ startKey: "a", endKey: "c", includesEndKey: true }],
      },
    },
    { status: "BAD_PAYLOAD", details: { problem: "malformed" } },
  ]);
});

test.each([
  [
    peerOrganizationPolicies("Org1MSP").Endorsement?.getValue_asU8() ?? Buffer.of(),
    expect.stringContaining("Org1MSP.peer"),
  ],
  [Buffer.of(), null],
  [Buffer.of(255), expect.any(String)],
  [Buffer.alloc(2000), "too large to decode: 2000 bytes"],
])("a change of a key's endorsement policy is shown (%#)", (value, policy) => {
  const entriesList = [create(kvrwset.KVMetadataEntry, { name: "VALIDATION_PARAMETER", value })];
  const metadataWritesList = [create(kvrwset.KVMetadataWrite, { key: "A", entriesList })];
  const writesList = [create(kvrwset.KVWrite, { key: "B", isDelete: true })];
  expect(
    described(transaction("mycc", "own", [], encode(kvrwset.KVRWSet, { metadataWritesList, writesList })))
      ?.details,
  ).toMatchObject({
    keyPolicies: [{ key: "A", policy }],
    writes: [{ key: "B", change: "delete" }],
  });
});

const writing = (...keys: string[]) =>
  transaction(
    "mycc",
    "put",
    [],
    encode(kvrwset.KVRWSet, { writesList: keys.map((key) => create(kvrwset.KVWrite, { key })) }),
  );

/** It has read the version of A and B that block 0 wrote, the missing key C, and the range from m up to, but without, p. */
const loser = transaction(
  "mycc",
  "move",
  [],
  encode(kvrwset.KVRWSet, {
    readsList: [
      ...["A", "B"].map((key) => create(kvrwset.KVRead, { key, version: new kvrwset.Version() })),
      create(kvrwset.KVRead, { key: "C" }),
    ],
    rangeQueriesInfoList: [
      create(kvrwset.RangeQueryInfo, { startKey: "m", endKey: "p", itrExhausted: true }),
    ],
  }),
);

test.each([
  { given: "an earlier block", earlier: writing("X", "B"), own: writing("X"), key: "B", inBlock: 1 },
  { given: "its own block", earlier: writing("B"), own: writing("A"), key: "A", inBlock: 2 },
  {
    given: "a valid transaction",
    earlier: writing("B"),
    own: writing("A"),
    codes: [10, 11],
    key: "B",
    inBlock: 1,
  },
  { given: "a new key", earlier: writing("C"), own: writing("n"), key: "C", inBlock: 1 },
  { given: "a range", earlier: writing("n"), own: writing("p"), codes: [0, 12], key: "n", inBlock: 1 },
  { given: "no block", earlier: writing("X"), own: writing("X"), key: undefined, inBlock: 0 },
])("the winner of a conflict is found in $given", async ({ earlier, own, codes = [0, 11], key, inBlock }) => {
  const blocks = [
    blockOf(0, [writing("A", "B")]),
    blockOf(1, [earlier]),
    blockOf(2, [own, loser, writing("A")], [...codes, 0]),
  ];
  const ledger = { channel: "trade", block: async (number: number | string) => blocks[Number(number)] };
  const [found] = (await readDescribed(ledger, 2, { ...details, from: 1, count: 1 }))?.transactions ?? [];
  const winningTransaction = described(inBlock === 1 ? earlier : own)?.id;
  expect(found?.details.conflict).toEqual(
    key
      ? { chaincode: "mycc", key, winningTransaction, inBlock }
      : expect.stringContaining("not in blocks 0 to 2"),
  );
  expect(found && transactionFields(found).problem).toContain("was changed after its endorsement");
});

test("a malformed first transaction does not hide its block", () => {
  expect(described(Buffer.of(10, 200, 1))?.summary).toBe("not decoded");
});

test("a field that Fabric ignores does not hide a transaction", () => {
  expect(described(Buffer.concat([transaction("mycc", "move", []), Buffer.of(8, 1)]))?.summary).toBe(
    "mycc move",
  );
});

test("a transaction that mentions an ID is not mistaken for it", () => {
  const wanted = transaction("mycc", "move", []);
  const id = described(wanted)?.id ?? "";
  const block = blockOf(1, [transaction("mycc", "mention", [id]), wanted]);
  expect(describeBlock(block, { ...details, id, count: 1 }).transactions).toMatchObject([{ index: 1 }]);
});

test("a read set of millions of keys is not decoded, and the rest of its block is", () => {
  const huge = transaction("mycc", "scan", [], Buffer.alloc(4_000_000, Buffer.of(10, 0)));
  const block = blockOf(1, [huge, ...Array(99).fill(transaction("mycc", "move", ["A"]))]);
  expect(describeBlock(block, details).transactions.slice(0, 2)).toMatchObject([
    { summary: "mycc scan", details: { problem: "too large to decode: more than 2000 protobuf fields" } },
    { details: { args: ["A"] } },
  ]);
});

test("displayed details say what was shortened", () => {
  expect(abridged({ args: Array(1001).fill("a"), writes: [{ value: "x".repeat(3000) }] })).toEqual({
    shortened: ["args: the first 1000 of 1001", "writes: the first 2000 characters of a value"],
    args: Array(1000).fill("a"),
    writes: [{ value: `${"x".repeat(2000)}…` }],
  });
});

test("an approval is decoded, unless it is ambiguous or is not a lifecycle call", () => {
  const policy = "OR('Org1MSP.peer')";
  const approval = writeDefinition(new peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs(), {
    name: "mycc",
    version: "2",
    sequence: 3,
    policy,
    collections: [{ name: "prices", policy }],
  }).serializeBinary();
  const definitionIn = (chaincode: string, argument: Uint8Array) =>
    described(transaction(chaincode, "ApproveChaincodeDefinitionForMyOrg", [argument]))?.details.definition;
  expect(definitionIn("_lifecycle", approval)).toMatchObject({
    name: "mycc",
    sequence: 3,
    policy: "1 of (Org1MSP.peer)",
    collections: ["prices: 1 of (Org1MSP.peer)"],
  });
  // Fabric merges a second, empty list of collections into the first.
  expect(definitionIn("_lifecycle", Buffer.concat([approval, Buffer.of(58, 0)]))).toBeUndefined();
  expect(definitionIn("mycc", approval)).toBeUndefined();
});

const addPolicy: Edit = (root) =>
  setPolicy("Audit", policyOf("OR('Org1MSP.client')"))(groupAt(root, "Application/Org1MSP"));
const addRoot: Edit = (root) =>
  inMsp((msp) => msp.addRootCerts(Buffer.from(partner.ca.pem)))(groupAt(root, "Application/Org1MSP"));

/** Returns a ledger whose block 2 is an update. @param unsigned a further change that nobody signed */
function updated(
  edit: Edit,
  signers: (typeof org1.admin & { signs?: common.ConfigUpdate })[],
  unsigned?: Edit,
): (Uint8Array | undefined)[] {
  const from = configOf(genesis).root;
  const to = configOf(genesis).root;
  edit(to);
  const update = configUpdate("trade", from, to) ?? expect.unreachable();
  const channelGroup = applyUpdate(from, update)?.cloneMessage() ?? expect.unreachable();
  unsigned?.(channelGroup);
  const signed = updateEnvelope(
    update,
    signers.map((one) => signUpdate(one.signs ?? update, one, randomBytes(24))),
  );
  const content = create(common.ConfigEnvelope, {
    config: create(common.Config, { sequence: 1, channelGroup }),
    lastUpdate: configEnvelope("CONFIG_UPDATE", "trade", origin, signed),
  });
  return [
    genesis,
    blockOf(1, [transaction("mycc", "move", [])]),
    blockOf(2, [configEnvelope("CONFIG", "trade", origin, content).serializeBinary()]),
  ];
}

const updateIn = async (blocks: (Uint8Array | undefined)[]) =>
  (await readDescribed({ channel: "trade", block: async (key) => blocks[Number(key)] }, 2, details))
    ?.transactions[0]?.details;

test("a configuration block shows its changes and signers", async () => {
  expect(await updateIn(updated(addPolicy, [org1.admin]))).toEqual({
    type: "CONFIG",
    previousConfigBlock: 0,
    signers: [{ signer: "admin (Org1MSP)", signature: "verified (admin)" }],
    changes: ["+ Channel/Application/Org1MSP/policy Audit: 1 of (Org1MSP.client)"],
  });
});

test.each<[string, Parameters<typeof updated>, string]>([
  [
    "it signed another update",
    [addPolicy, [{ ...partner.admin, signs: new common.ConfigUpdate() }, org1.admin]],
    ": wrong signature, or unknown MSP",
  ],
  [
    "the update itself adds its CA",
    [addRoot, [{ ...partner.admin, mspId: "Org1MSP" }, org1.admin]],
    ": its CA is not in the MSP, or is newer than the certificate",
  ],
  ["the block has a change that it did not sign", [addPolicy, [org1.admin], addRoot], ""],
])("a signer is not verified if %s", async (_, update, reason) => {
  expect(await updateIn(updated(...update))).toHaveProperty("signers.0.signature", `NOT VERIFIED${reason}`);
});

test("without the previous configuration, no signer is shown", async () => {
  expect(await updateIn(updated(addPolicy, [org1.admin]).with(0, undefined))).toEqual({
    type: "CONFIG",
    problem: "the changes and signers are unknown: the peer has no block 0",
  });
});

test("another block, or one with altered data, is refused", async () => {
  await expect(updateIn([genesis, genesis, genesis])).rejects.toThrow("block 0 instead of 2");
  const altered = Buffer.from(genesis);
  altered.write("B", altered.indexOf("Admins"));
  expect(() => describeBlock(altered, details)).toThrow("does not match its hash");
});

test("a channel's members and policies include those of partners", () => {
  const { members, policies } = describeChannel(genesis, new Map());
  expect(members).toContainEqual({ msp: "PartnerMSP", role: "application", anchorPeers: [] });
  expect(policies).toContainEqual({
    path: "/Channel/Application/PartnerMSP/Admins",
    rule: "1 of (PartnerMSP.admin)",
  });
});

test("a channel's configuration has its batch settings", () => {
  expect(describeChannel(genesis, new Map()).batch).toMatchObject({ maxMessageCount: expect.any(Number) });
});

test("the totals include a partner's transactions, and no sender for the configuration", async () => {
  const sent = [org1, partner, partner].map(({ admin }) =>
    transaction("mycc", "move", [], Buffer.of(), admin),
  );
  // A peer marks block 0 as valid when it joins.
  const joined = blockOf(0, common.Block.deserializeBinary(genesis).getData()?.getDataList_asU8() ?? []);
  const blocks = [joined, blockOf(1, sent, [0, 0, 11])];
  const peerLedger = { channel: "trade", block: async (key: number | string) => blocks[Number(key)] };
  const count = new LedgerCount();
  await count.advance(
    { node: "peer0", latest: 1, read: (number, selection) => readDescribed(peerLedger, number, selection) },
    new AbortController().signal,
  );
  expect(count.totals).toMatchObject({
    transactions: 4,
    invalid: 1,
    withoutSender: 1,
    senders: [
      ["PartnerMSP", 2],
      ["Org1MSP", 1],
    ],
  });
});

test("a read fails over to another organisation, unless one was selected", async () => {
  const organizations = ["A", "B"].map((name) => ({ name, peers: [], identities: { Admin: {} } }));
  const read = (options: object) =>
    asAnyMember(
      { organizations } as never,
      { organizations: ["A", "B"] } as never,
      options,
      async ({ organization: { name } }) => (name === "A" ? Promise.reject(new Error("down")) : name),
    );
  expect(await read({})).toBe("B");
  await expect(read({ org: "A" })).rejects.toThrow("down");
});

const listed = (number: number, size = 1, history = "a"): DescribedBlock => ({
  ledger: "trade",
  number,
  hash: `${history}${number}`,
  previousHash: `${history}${number - 1}`,
  transactionCount: size,
  transactions: Array(size),
});
const latest = { last: undefined, known: [] };

test.each([
  { size: 1, ms: 0, reads: 100 },
  { size: 500, ms: 0, reads: 4 },
  { size: 1, ms: 2000, reads: 3 },
])(
  "of a billion blocks with $size transactions that take $ms ms, $reads are read",
  async ({ size, ms, reads }) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const read = vi.fn(async (number: number) => {
      vi.advanceTimersByTime(ms);
      return listed(number, size);
    });
    await readWindow(latest, { node: "peer0", latest: 1e9, read });
    expect(read).toHaveBeenCalledTimes(reads);
  },
);

test.each([
  { history: "a", numbers: [2] },
  { history: "restored", numbers: [2, 1, 0] },
])("a refresh of history $history reads blocks $numbers", async ({ history, numbers }) => {
  const read = vi.fn(async (number: number) => listed(number, 1, history));
  await readWindow({ ...latest, known: [listed(1), listed(0)] }, { node: "peer0", latest: 2, read });
  expect(read.mock.calls.map(([number]) => number)).toEqual(numbers);
});

test("a slow new block does not drop the known ones from the window", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { blocks } = await readWindow(
    { ...latest, known: [listed(8)] },
    {
      node: "peer0",
      latest: 9,
      async read(number) {
        vi.advanceTimersByTime(6000);
        return listed(number);
      },
    },
  );
  expect(blocks.map(({ number }) => number)).toEqual([9, 8]);
});

test("a window ends before a missing block, and says so", async () => {
  expect(
    await readWindow(latest, {
      node: "peer0",
      latest: 9,
      read: async (number) => (number === 8 ? undefined : listed(number)),
    }),
  ).toMatchObject({ blocks: [{ number: 9 }], problem: "block 8 cannot be read: peer0 does not deliver it" });
});
