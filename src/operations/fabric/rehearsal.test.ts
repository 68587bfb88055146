import { Duplex } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { fabricPlanOf, referenceStack } from "../../../test/support/topology/stack.js";
import * as zookeeper from "../../actions/fabric/kafka/zookeeper-wire.js";
import * as tls from "../../actions/tls-over.js";
import type { ConnectionPool } from "../../runtime/connection-pool.js";
import * as volumes from "../../runtime/volume.js";
import * as status from "../../topology/fabric/state/status.js";
import type { RehearsedNode } from "../command-hooks.js";
import type { StackRef } from "../stack/stack-ref.js";
import * as states from "../stack/state.js";
import * as operations from "./operations.js";
import * as gaps from "./private-data-gaps.js";
import { fabricRehearsal } from "./rehearsal.js";

const plan = fabricPlanOf(referenceStack(), "prod");
const newRehearsal = () => fabricRehearsal({} as StackRef, { plan, connections: {} as ConnectionPool });

beforeEach(() => {
  vi.spyOn(tls, "probeTls").mockResolvedValue(undefined as never);
  vi.spyOn(volumes, "withVolumes").mockResolvedValue([]);
  vi.spyOn(states, "exportState").mockResolvedValue({});
});
afterEach(() => void vi.restoreAllMocks());

/** Returns a running copy with this log and these metrics. */
function copyOf(name: string, { log = "", metrics = "" }, blocks: RehearsedNode["blocks"] = []) {
  const response = `HTTP/1.1 200 OK\r\nContent-Length: ${metrics.length}\r\n\r\n${metrics}`;
  const dial = async () => {
    const socket: Duplex = new Duplex({ read() {}, write: () => void socket.push(response) });
    return socket;
  };
  return {
    plan,
    copy: plan.services.find((one) => one.name === name) ?? expect.unreachable(),
    member: { server: {}, operations: { host: "127.0.0.1", port: 9443 } },
    service: { state: async () => ({ status: "running" }), searchLog: async () => log, dial },
    blocks,
    start: async () => {},
  } as unknown as RehearsedNode;
}

const brokerWith = (name: string, ...lines: string[]) =>
  copyOf(name, {
    log: [...lines.map((line) => `rehearsal: ${line}`), "[KafkaServer id=1] started"].join("\n"),
  });

test.each([
  { lines: ["cluster.id=a", "trade 0 5 sound", "trade 0 8 sound"], isr: [1], found: [] },
  {
    lines: ["trade 0 7 sound"],
    isr: [2, 1],
    found: ["kafka1 has offsets 0 to 6 of topic trade, but an orderer continues after offset 7"],
  },
  {
    lines: ["trade 9 12 sound"],
    isr: [1],
    found: ["kafka1 has offsets 9 to 11 of topic trade, but an orderer continues after offset 7"],
  },
  {
    lines: [],
    isr: [1],
    found: ["kafka1 has no message of topic trade, but an orderer continues after offset 7"],
  },
  { lines: ["trade 0 7 sound"], isr: [2], found: [] },
  { lines: ["trade 0 8 sound"], isr: [], found: ["zookeeper1 has no in-sync replica of topic trade"] },
  {
    lines: ["cluster.id=b", "trade 0 8 sound"],
    isr: [1],
    found: ["kafka1 belongs to another Kafka cluster than the data of zookeeper1"],
  },
])(
  "an orderer at offset 7, the in-sync replicas $isr and a first broker with $lines: $found",
  async ({ lines, isr, found }) => {
    vi.spyOn(zookeeper, "readChildren").mockResolvedValue(["trade"]);
    vi.spyOn(zookeeper, "readContents").mockResolvedValue(['{"id":"a"}', JSON.stringify({ isr })]);
    const metrics = Object.entries({ trade: 7, unused: -3 })
      .map(([channel, offset]) => `consensus_kafka_last_offset_persisted{channel="${channel}"} ${offset}\n`)
      .join("");
    const rehearsal = newRehearsal();
    for (const node of [
      brokerWith("kafka1", ...lines),
      brokerWith("kafka2", "trade 0 8 sound"),
      copyOf("zookeeper1", {}),
      copyOf("orderer0.example.com", { metrics }),
    ])
      expect(await rehearsal.check(node)).toEqual([]);
    expect(await rehearsal.conclude([])).toEqual({ problems: found, unchecked: [] });
  },
);

test("a broker with a damaged segment fails, although it starts", async () => {
  expect(await newRehearsal().check(brokerWith("kafka1", "trade 0 3 damaged"))).toEqual([
    "topic trade is damaged at offset 3",
  ]);
});

test("only brokers and ZooKeeper servers get another command", () => {
  const { commandOf } = newRehearsal();
  const changed = [
    ...new Set(plan.services.filter((one) => commandOf?.(one)).map(({ role }) => role)),
  ].sort();
  expect(changed).toEqual(["kafka", "zookeeper"]);
});

test.each([
  { skipped: [], isLost: true },
  { skipped: ["orderer9.example.com"], isLost: true },
  { skipped: ["gone.org5.example.com"], isLost: true },
  { skipped: ["gone.org1.example.com"], isLost: false },
])("Org1's private data that no copy has, with $skipped not started: lost is $isLost", async (given) => {
  const write = { block: 2, id: "tx", collection: "mycc/_implicit_org_Org1MSP" };
  vi.spyOn(operations, "readOperations").mockResolvedValue({} as never);
  vi.spyOn(gaps, "readMissing").mockImplementation(async (_, __, onMissing) => onMissing(write));
  const applied = { peers: ["gone.org1.example.com", "gone.org5.example.com"] };
  const deployed = { channels: new Map([["trade", { applied }]]), chaincodes: new Map() };
  vi.spyOn(status, "deployedFabric").mockReturnValue(deployed as never);
  const rehearsal = newRehearsal();
  const metrics = 'ledger_blockchain_height{channel="trade"} 4\n';
  await rehearsal.check(
    copyOf("peer0.org1.example.com", { metrics }, [{ ledger: "trade", number: 3, hash: "" }]),
  );
  expect(await rehearsal.conclude(given.skipped)).toEqual(
    given.isLost
      ? { problems: [expect.stringContaining("no peer has the private data")], unchecked: [] }
      : { problems: [], unchecked: ["the private data of trade that only a removed peer may have"] },
  );
});
