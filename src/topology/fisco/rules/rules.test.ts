import { describe, expect, test } from "vitest";
import { serversOf } from "../../../../test/support/topology/fisco/chain.js";
import { stackWith } from "../../../../test/support/topology/fisco/stack.js";
import { repeated, runRules } from "../../rules/rule.js";
import { agencyName, agencyNodes, consoleAgency, uniqueNodeNames } from "./agencies.js";
import { fiscoStackRules, imageVersion, logLevel, portRange, uniqueNodePorts } from "./index.js";
import { nodeConfigKeys } from "./node-config.js";
import { missingFixes, releaseSettings, supportedFiscoVersion, untestedVersion } from "./release.js";

test("a fault-tolerant chain on separate servers has no findings", () => {
  expect(runRules(fiscoStackRules, stackWith())).toEqual([]);
});

test("every rule has a unique ID, a description and a source", () => {
  expect(repeated(fiscoStackRules, ({ id }) => id)).toEqual([]);
  for (const { id, holds, source } of fiscoStackRules) {
    expect(id).toMatch(/^fisco-[a-z-]+[a-z]$/);
    expect(holds, id).toMatch(/^.{10,}[^.]$/);
    expect(source, id).not.toBe("");
  }
});

test.each([
  { version: "2.9.0", refused: [] },
  { version: "2.9.1", refused: [] },
  { version: "3.2.0", refused: [] },
  { version: "3.2.7", refused: [] },
  { version: "3.7.3", refused: [] },
  { version: "3.6.0", refused: ["FISCO BCOS 3.6.0 is not supported"] },
  { version: "3.16.4", refused: [] },
  { version: "3.17.1", refused: [] },
  { version: "3.16.0", refused: [] },
  { version: "3.15.2", refused: ["FISCO BCOS 3.15.2 is not supported"] },
  { version: "4.0.0", refused: ["FISCO BCOS 4.0.0 is not supported"] },
  { version: "2.8.0", refused: ["FISCO BCOS 2.8.0 is not supported"] },
])("version $version is validated (rejected: $refused)", ({ version, refused }) => {
  expect(runRules([supportedFiscoVersion], stackWith({ version })).map(({ message }) => message)).toEqual(
    refused,
  );
});

test.each([
  { nodes: ["node0", "node1"], paths: [] },
  { nodes: ["node0", "node0"], paths: ["fisco.agencies.union.nodes.node0"] },
  { nodes: ["node0", "NODE0"], paths: ["fisco.agencies.union.nodes.NODE0"] },
])("reports $paths when two agencies have nodes $nodes", ({ nodes, paths }) => {
  const [first = "", second = ""] = nodes;
  const agencies = { bank: { nodes: { [first]: "b1" } }, union: { nodes: { [second]: "u1" } } };
  expect(runRules([uniqueNodeNames], stackWith({ agencies })).map(({ path }) => path)).toEqual(paths);
});

test.each([
  { agency: "node-a", node: "a", sdkCertificate: "rsa" as const, paths: ["fisco.agencies.node-a"] },
  { agency: "node-a", node: "a", sdkCertificate: "ec" as const, paths: [] },
  { agency: "node-a", node: "b", sdkCertificate: "rsa" as const, paths: [] },
  { agency: "union", node: "a", sdkCertificate: "rsa" as const, paths: [] },
])(
  "reports $paths as name collisions for agency $agency and node $node with sdkCertificate $sdkCertificate",
  ({ agency, node, sdkCertificate, paths }) => {
    const agencies = { [agency]: { nodes: {} }, bank: { nodes: { [node]: "b1" } } };
    const stack = stackWith({ agencies, sdkCertificate });
    expect(runRules([agencyName], stack).map(({ path }) => path)).toEqual(paths);
  },
);

test.each([
  { tier: "production" as const, bank: { node2: "b1", node3: "b2" }, paths: [] },
  { tier: "production" as const, bank: { node2: "b1" }, paths: ["fisco.agencies.bank.nodes"] },
  { tier: "economy" as const, bank: {}, paths: ["fisco.agencies.bank.nodes"] },
  { tier: "trial" as const, bank: { node2: "b1" }, paths: [] },
])("reports $paths for an agency with nodes $bank in tier $tier", ({ tier, bank, paths }) => {
  const agencies = { union: { nodes: { node0: "u1", node1: "u2" } }, bank: { nodes: bank } };
  expect(runRules([agencyNodes], stackWith({ agencies }, { tier })).map(({ path }) => path)).toEqual(paths);
});

test.each([
  { agency: "union", remedy: undefined },
  { agency: "unoin", remedy: 'did you mean "union"?' },
  { agency: "empty", remedy: "use one of these agencies" },
])("suggests $remedy when the console's agency is $agency", ({ agency, remedy }) => {
  const agencies = { union: { nodes: { node0: "u1" } }, empty: { nodes: {} } };
  const stack = stackWith({ agencies, console: { server: "u1", agency } });
  expect(runRules([consoleAgency], stack).map((finding) => finding.remedy)).toEqual(remedy ? [remedy] : []);
});

describe("explicit ports", () => {
  const stackOf = (node0: object, node1: object, server = "u1") =>
    stackWith({
      agencies: { union: { nodes: { node0: { server: "u1", ...node0 }, node1: { server, ...node1 } } } },
    });

  test.each([
    { port: 1, refused: true },
    { port: 1024, refused: true },
    { port: 1025, refused: false },
    { port: 65_535, refused: false },
  ])("port $port is validated (rejected: $refused)", ({ port, refused }) => {
    for (const key of ["p2pPort", "channelPort", "rpcPort"]) {
      const paths = runRules([portRange], stackOf({ [key]: port }, {})).map(({ path }) => path);
      expect(paths).toEqual(refused ? [`fisco.agencies.union.nodes.node0.${key}`] : []);
    }
  });

  test.each([
    { node0: { p2pPort: 30_300 }, node1: { p2pPort: 30_301 }, server: "u1", paths: [] },
    { node0: { p2pPort: 30_300 }, node1: { p2pPort: 30_300 }, server: "u2", paths: [] },
    {
      node0: { p2pPort: 30_300 },
      node1: { p2pPort: 30_300 },
      server: "u1",
      paths: ["fisco.agencies.union.nodes.node1.p2pPort"],
    },
    {
      node0: { p2pPort: 30_300, rpcPort: 30_300 },
      node1: {},
      server: "u1",
      paths: ["fisco.agencies.union.nodes.node0.rpcPort"],
    },
    {
      node0: { channelPort: 8545 },
      node1: { rpcPort: 8545 },
      server: "u1",
      paths: ["fisco.agencies.union.nodes.node1.rpcPort"],
    },
  ])("reports $paths for $node0 on u1 and $node1 on $server", ({ node0, node1, server, paths }) => {
    expect(runRules([uniqueNodePorts], stackOf(node0, node1, server)).map(({ path }) => path)).toEqual(paths);
  });
});

test.each([
  { tier: "production" as const, level: "debug" as const, node: undefined, paths: ["fisco.logs.level"] },
  { tier: "production" as const, level: "trace" as const, node: undefined, paths: ["fisco.logs.level"] },
  { tier: "production" as const, level: "info" as const, node: undefined, paths: [] },
  {
    tier: "production" as const,
    level: "warning" as const,
    node: "trace" as const,
    paths: ["fisco.agencies.union.nodes.node0.logLevel"],
  },
  { tier: "economy" as const, level: "debug" as const, node: "trace" as const, paths: [] },
])(
  "reports $paths for chain log level $level and node log level $node in tier $tier",
  ({ tier, level, node, paths }) => {
    const node0 = { server: "u1", ...(node ? { logLevel: node } : {}) };
    const stack = stackWith({ agencies: { union: { nodes: { node0 } } }, logs: { level } }, { tier });
    expect(runRules([logLevel], stack).map(({ path }) => path)).toEqual(paths);
  },
);

const digest = `sha256:${"0".repeat(64)}`;
test.each([
  { reference: undefined, refused: false },
  { reference: `fiscoorg/fiscobcos@${digest}`, refused: false },
  { reference: `fiscoorg/fiscobcos:v2.9.1@${digest}`, refused: false },
  { reference: `registry.example.com:5000/fiscobcos:v2.9.0@${digest}`, refused: true },
  { reference: `fiscoorg/fiscobcos:v3.6.0@${digest}`, refused: true },
])("image $reference is validated against version 2.9.1 (rejected: $refused)", ({ reference, refused }) => {
  const images = { references: reference === undefined ? {} : { "fisco-bcos": reference } };
  const paths = runRules([imageVersion], stackWith({}, { images })).map(({ path }) => path);
  expect(paths).toEqual(refused ? ["images.references.fisco-bcos"] : []);
});

test("nodes on unknown servers are not reported by these rules", () => {
  const stack = stackWith({}, { servers: serversOf({ u1: undefined }) });
  expect(runRules(fiscoStackRules, stack).map(({ rule }) => rule)).toEqual([]);
});

test.each([
  { version: "2.9.1", warned: [] },
  { version: "3.2.6", warned: ["#4228", "#4519", "#5392", "#5588"] },
  { version: "3.7.3", warned: ["#4519", "#5392", "#5588"] },
  { version: "3.16.4", warned: ["#5091", "#5392", "#5588"] },
  { version: "3.16.3", warned: ["#5392", "#5588"] },
  { version: "3.16.2", warned: ["#5392", "#5588", "not tested"] },
  { version: "3.17.0", warned: ["#5588", "not tested"] },
  { version: "3.17.1", warned: ["not tested"] },
])("the warnings about $version name $warned", ({ version, warned }) => {
  const findings = runRules([missingFixes, untestedVersion], stackWith({ version }));
  expect(findings.flatMap(({ message }) => message.match(/#\d+|not tested/g))).toEqual(warned);
});

test.each([
  ["3.16.4", "3.7.3", 0],
  ["3.16.4", "3.16.4", 0],
  ["3.17.1", "3.17.1", 0],
  ["3.7.3", "3.7.2", 0],
  ["3.7.3", "3.7.3", 1],
  ["3.7.3", "3.16.4", 1],
  ["3.2.2", "3.2.2", 1],
  ["3.16.4", "3.1.0", 1],
  ["2.9.1", "3.2.0", 1],
])("nodes of %s with compatibilityVersion %s give %i errors", (version, compatibilityVersion, errors) => {
  expect(runRules([releaseSettings], stackWith({ version, compatibilityVersion }))).toHaveLength(errors);
});

test.each([
  [
    "txpool.limit consensus.min_seal_time storage.block_cache_size rpc.thread_count executor.enable_dag log.flush",
    0,
  ],
  ["p2p.listen_port p2p.enable_ssl_verify rpc.disable_ssl rpc.tars_rpc_port web3_rpc.enable cert.ca_path", 6],
  [
    "storage.data_path storage.key_page_size storage.enable_archive storage_security.enable executor.baseline_scheduler",
    5,
  ],
  ["experimental.force_sender txpool.enable_txs_from_free_node log.log_path tx_pool.limit", 4],
])("of %s, %i keys are refused on the chain and on a node", (keys, refused) => {
  const nodeConfig = Object.fromEntries(keys.split(" ").map((key) => [key, 1]));
  const agencies = { bank: { nodes: { node0: { server: "b1", nodeConfig } } } };
  expect(runRules([nodeConfigKeys], stackWith({ version: "3.16.4", nodeConfig, agencies }))).toHaveLength(
    2 * refused,
  );
});

test.each([
  [100_000, true, 2],
  [10_000_000, true, 0],
  [100_000, false, 0],
])("gas limits of %i with permissionControl %s give %i errors", (gasLimit, permissionControl, errors) => {
  const stack = stackWith({
    version: "3.16.4",
    genesis: { gasLimit, permissionControl },
    systemConfig: { tx_gas_limit: gasLimit },
  });
  expect(runRules([releaseSettings], stack)).toHaveLength(errors);
});
