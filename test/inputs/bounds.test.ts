import { expect, test } from "vitest";
import { z } from "zod";
import { formatPath } from "../../src/config/findings.js";
import { unwrap } from "../../src/config/schema-walk.js";
import { errorsOf, example, keysOf, type Raw, validate, withValue } from "./examples.js";
import { places } from "./places.js";

const uint32 = 4_294_967_295;
const int32 = 2_147_483_647;
const ordering = "fabric.ordering";
const chaincode = "fabric.channels.mychannel.chaincodes.mycc";
const collection = { [`${chaincode}.collections`]: [{ name: "prices", policy: "OR('Org1MSP.member')" }] };

/** The example, the key, the last valid value, the first invalid one, and the settings that the valid one needs. */
type Bound = [stack: string, path: string, last: unknown, beyond: unknown, given?: Raw];

const bftTimes = [
  "requestForwardTimeout",
  "viewChangeResendInterval",
  "leaderHeartbeatTimeout",
  "collectTimeout",
];

/** The limits are those of the programs that receive the values, and are not taken from the schema. */
const bounds: readonly Bound[] = [
  // fabric-protos: orderer/configuration.proto and etcdraft/configuration.proto
  ["dev", `${ordering}.batch.maxMessageCount`, uint32, uint32 + 1],
  ["dev", `${ordering}.batch.maxMessageCount`, 1, 0],
  ["dev", `${ordering}.options.electionTick`, uint32, uint32 + 1],
  ["dev", `${ordering}.options.electionTick`, 2, 1],
  ["dev", `${ordering}.options.heartbeatTick`, 1, 0],
  ["dev", `${ordering}.options.maxInflightBlocks`, uint32, uint32 + 1],
  ["dev", `${ordering}.options.maxInflightBlocks`, 1, 0],
  ["dev", `${ordering}.options.snapshotIntervalSize`, "4294967295B", "4GiB"],
  // sampleconfig/configtx.yaml
  ["dev", `${ordering}.batch.absoluteMaxBytes`, "1MiB", "1048575B"],
  ["dev", `${ordering}.batch.absoluteMaxBytes`, "49MiB", "51380225B"],
  ["kafka", `${ordering}.batch.absoluteMaxBytes`, "49MiB", "51380225B"],
  ["dev", `${ordering}.batch.preferredMaxBytes`, "10MiB", "10485761B"],
  ["dev", `${ordering}.batch.preferredMaxBytes`, "1B", "0B"],
  // Go durations, which must be positive. Ten years is far below the 292 years of time.Duration.
  ["dev", `${ordering}.batch.timeout`, "1ms", "0s"],
  ["dev", `${ordering}.batch.timeout`, "87600h0m0s", "87600h1ms"],
  ["dev", `${ordering}.options.tickInterval`, "1ms", "0s"],
  ...bftTimes.map((key): Bound => ["bft", `${ordering}.options.${key}`, "1ms", "0s"]),
  ["bft", `${ordering}.options.requestForwardTimeout`, "20s", "20s1ms"],
  ["bft", `${ordering}.options.requestPoolSize`, 20, 19, { [`${ordering}.batch.maxMessageCount`]: 10 }],
  // peer/collection.proto and peer/lifecycle
  ["dev", `${chaincode}.collections[0].maxPeerCount`, int32, int32 + 1, collection],
  ["dev", `${chaincode}.collections[0].blockToLive`, 0, -1, collection],
  ["dev", `${chaincode}.sequence`, 1, 0],
  // TCP
  ["dev", "fabric.organizations.Org1.peers.peer0.port", 65_535, 65_536],
  [
    "dev",
    "fabric.organizations.Org1.peers.peer0.externalEndpoint",
    "peer.bank.example:65535",
    "peer.bank.example:65536",
  ],
  ["dev", `${chaincode}.port`, 65_534, 65_535],
  // ZooKeeper's myid
  ["kafka", `${ordering}.zookeeper.zookeeper1.id`, 255, 256],
  ["kafka", `${ordering}.zookeeper.zookeeper1.id`, 1, 0],
  // FISCO BCOS: libprecompiled/Common.h, and the types of the IDs in 2.9
  ["fisco4", "fisco.genesis.gasLimit", 100_000, 99_999],
  ["fisco4", "fisco.genesis.maxTransactions", 1, 0],
  ["fisco4", "fisco.genesis.timeout", "3s", "2s"],
  ["fisco4", "fisco.genesis.timeout", "4294967s", "4294968s"],
  ["fisco4", "fisco.groupId", 32_767, 32_768],
  ["fisco4", "fisco.chainId", int32, int32 + 1],
  // Kubernetes: user IDs, DNS labels and label values
  ["kubernetes", "cluster.user", int32, int32 + 1],
  ["kubernetes", "cluster.user", 1, 0],
  ["kubernetes", "cluster.namespace", "a".repeat(63), "a".repeat(64)],
  ["kubernetes", "cluster.nodes.pool", "a".repeat(63), "a".repeat(64)],
  ["kubernetes", "cluster.storageClass", `${"a.".repeat(126)}a`, `${"a.".repeat(126)}aa`],
];

test.each<Bound>(bounds)("in %s, %s accepts %j and rejects %j", (stack, path, last, beyond, given = {}) => {
  const base = Object.entries(given).reduce(
    (raw, [key, value]) => withValue(raw, keysOf(key), value),
    example(stack),
  );
  expect(errorsOf(withValue(base, keysOf(path), last))).toEqual([]);
  expect(errorsOf(withValue(base, keysOf(path), beyond)).map((one) => one.path)).toEqual([path]);
});

/** Each number of the schema, at each of its bounds. */
const limits = places
  .filter((location) => places.find(({ pattern }) => pattern === location.pattern) === location)
  .flatMap((location) => {
    const number = unwrap(location.field);
    if (!(number instanceof z.ZodNumber)) return [];
    const ends = [
      { last: number.minValue ?? Number.NaN, step: -1 },
      { last: number.maxValue ?? Number.NaN, step: 1 },
    ];
    return ends.filter(({ last }) => Number.isFinite(last)).map((end) => ({ ...location, ...end }));
  });

test(`a number is rejected beyond its bound, and at it gives a plan or an error at one key (${limits.length} bounds)`, () => {
  const wrong = limits.flatMap(({ raw, path, last, step }) => {
    const known = errorsOf(raw).map((one) => one.path);
    const beyond = errorsOf(withValue(raw, path, last + step)).filter(
      (one) => one.path === formatPath(path) || !known.includes(one.path),
    );
    const { valid, findings } = validate(withValue(raw, path, last));
    // A large reservation rightly exceeds each server that it applies to.
    const errors = findings.filter(
      (one) => one.severity === "error" && one.rule !== "server-fits" && !known.includes(one.path),
    );
    const ports = valid?.plan.services.flatMap((service) => service.ports.map(({ port }) => port)) ?? [];
    const ok =
      beyond.length === 1 &&
      beyond[0]?.path === formatPath(path) &&
      new Set(errors.map((one) => one.path)).size <= 1 &&
      ports.every((port) => port >= 1 && port <= 65_535);
    return ok
      ? []
      : `${formatPath(path)}: ${last}: ${[...beyond, ...errors].map((one) => `${one.path} [${one.rule}]`)}`;
  });
  expect(wrong).toEqual([]);
});
