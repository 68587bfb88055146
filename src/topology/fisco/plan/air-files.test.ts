import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import {
  type FiscoInput,
  genesisRecordOf,
  planOf,
  settingsOf,
} from "../../../../test/support/topology/fisco/chain.js";
import { genesisFile } from "./material.js";

type Files = Record<string, Record<string, object>>;

const upstream: Record<string, Files> = parse(
  readFileSync(join(import.meta.dirname, "../../../../test/support/topology/fisco/build-chain.yaml"), "utf8"),
  { schema: "failsafe" },
);

/** Returns the files of the first of two nodes, in the form of {@link upstream}. */
function ownFiles(version: string, more: Partial<FiscoInput> = {}): Files {
  const { fisco, services } = planOf(
    settingsOf({ version, agencies: { bank: { nodes: { n0: "a", n1: "b" } } }, ...more }),
  );
  const textOf = (name: string) => {
    const source = services[0]?.files.find(({ path }) => path === `/data/${name}`)?.source;
    return source?.kind === "text" ? source.text : "";
  };
  const sectionsOf = (ini: string) =>
    Object.fromEntries(
      ini
        .split(/^\[/m)
        .slice(1)
        .map((section) => {
          const [name = "", ...lines] = section.trim().split("\n");
          return [name.replace("]", ""), Object.fromEntries(lines.map((line) => line.split("=")))];
        }),
    );
  const genesis = genesisFile(genesisRecordOf(fisco), 0);
  return {
    "config.ini": sectionsOf(textOf("config.ini")),
    "config.genesis": sectionsOf(
      genesis.replace(/[0-9a-f]{128}/g, "ID").replace(/0x[0-9a-f]{40}/, "ADDRESS"),
    ),
    "nodes.json": JSON.parse(textOf("nodes.json")),
  };
}

/** Lists every section and key, e.g. `config.ini p2p.listen_port`, with its value. */
function entriesOf(files: Files = {}): Map<string, string> {
  return new Map(
    Object.entries(files).flatMap(([file, sections]) =>
      Object.entries(sections).flatMap(([section, keys]): [string, string][] =>
        Array.isArray(keys)
          ? [[`${file} ${section}`, keys.join(" ")]]
          : [
              [`${file} ${section}`, "section"],
              ...Object.entries(keys).map(([key, value]): [string, string] => [
                `${file} ${section}.${key}`,
                value,
              ]),
            ],
      ),
    ),
  );
}

/** The key, build_chain.sh's value, this project's value (undefined: omitted) and the reason. */
type Difference = readonly [string, string, string | undefined, string];

const oneAddress = "the node listens only on its server's address";
const tikv = "used only with TiKV and etcd, in the Max architecture; the default is empty too";
const archive = "read only if enable_archive is true";
const rpbft = "read only if consensus_type is rpbft";

const common: readonly Difference[] = [
  ["config.ini p2p.listen_ip", "0.0.0.0", "10.0.0.1", oneAddress],
  ["config.ini rpc.listen_ip", "0.0.0.0", "10.0.0.1", oneAddress],
  ["config.ini storage.pd_ssl_ca_path", "", undefined, tikv],
  ["config.ini storage.pd_ssl_cert_path", "", undefined, tikv],
  ["config.ini storage.pd_ssl_key_path", "", undefined, tikv],
  ["config.ini storage.archive_ip", "127.0.0.1", undefined, archive],
  ["config.ini storage.archive_port", "", undefined, archive],
  ["config.ini log.max_log_file_size", "1024", "200", "the default of logs.maxFileSize, as in 2.9"],
  ["config.genesis executor.is_auth_check", "false", "true", "any account could otherwise remove sealers"],
  [
    "nodes.json nodes",
    "10.0.0.1:30300 10.0.0.2:30300",
    "",
    "a node dials only the nodes that joined before it",
  ],
];

test.each<{ version: string; differences: readonly Difference[] }>([
  {
    version: "3.2.0",
    differences: [
      ...common,
      ["config.genesis executor.auth_admin_account", "", "ADDRESS", "permission control needs a governor"],
      [
        "config.genesis executor.is_serial_execute",
        "false",
        "true",
        "the default of the scripts of 3.2.7 and 3.7.3",
      ],
    ],
  },
  {
    version: "3.7.3",
    differences: [
      ...common,
      [
        "config.genesis version.compatibility_version",
        "3.7.3",
        "3.7.2",
        "later releases cannot replay a chain that 3.7.3 ran with its own number",
      ],
      ["config.genesis consensus.epoch_sealer_num", "4", undefined, rpbft],
      ["config.genesis consensus.epoch_block_num", "1000", undefined, rpbft],
    ],
  },
])("the files of $version differ from those of build_chain.sh only as listed", ({ version, differences }) => {
  const theirs = entriesOf(upstream[version]);
  const ours = entriesOf(ownFiles(version));
  const found = [...new Set([...theirs.keys(), ...ours.keys()])]
    .filter((key) => theirs.get(key) !== ours.get(key))
    .map((key) => [key, theirs.get(key), ours.get(key)]);
  expect(found.sort()).toEqual(differences.map((difference) => difference.slice(0, 3)).sort());
});

// The script of 3.16.4 writes key_page_size=0 and executor.version=1, with which a node cannot continue an older ledger.
test.each(["3.16.4", "3.17.1"])("%s keeps the storage layout and the executor of 3.7.3", (version) => {
  expect(ownFiles(version, { compatibilityVersion: "3.7.2" })).toEqual(ownFiles("3.7.3"));
});

test.each([
  ["3.2.2", undefined, "3.2.0"],
  ["3.7.3", undefined, "3.7.2"],
  ["3.16.4", undefined, "3.16.4"],
  ["3.17.1", undefined, "3.17.1"],
  ["3.18.0", "3.18.0", "3.17.1"],
])(
  "with version %s and compatibilityVersion %s, block 0 has %s",
  (version, compatibilityVersion, expected) => {
    expect(ownFiles(version, { compatibilityVersion })["config.genesis"]?.version).toEqual({
      compatibility_version: expected,
    });
  },
);

test("a node's nodeConfig takes precedence over the chain's, and both over the defaults", () => {
  const nodes = { n0: { server: "a", nodeConfig: { "txpool.limit": 7 } } };
  const nodeConfig = { "txpool.limit": 9, "txpool.notify_worker_num": 1, "sync.tree_width": 4 };
  expect(ownFiles("3.2.7", { nodeConfig, agencies: { bank: { nodes } } })["config.ini"]).toMatchObject({
    txpool: { limit: "7", notify_worker_num: "1", txs_expiration_time: "600" },
    sync: { tree_width: "4" },
  });
});

test("a key of nodeConfig may end with an IP address or a group's ID", () => {
  const limits = { "conn_outgoing_bw_limit_10.0.0.1": "2", "group_outgoing_bw_limit_Group-1": "5" };
  const nodeConfig = Object.fromEntries(
    Object.entries(limits).map(([key, value]) => [`flow_control.${key}`, value]),
  );
  expect(ownFiles("3.16.4", { nodeConfig })["config.ini"]).toMatchObject({ flow_control: limits });
});

test.each([
  ["3.7.3", ["1 2", "3"]],
  ["3.16.4", ["1", "1"]],
])("on %s, the agencies' applications connect to the servers %j", (version, expected) => {
  const agencies = {
    bank: { nodes: { n0: "a", n1: { server: "b", role: "observer" } } },
    shop: { nodes: { n2: { server: "c", role: "observer" } } },
  } as const;
  const { sdks } = planOf(settingsOf({ version, agencies })).fisco;
  expect(sdks.map(({ peers }) => peers.map((peer) => /(\d+):/.exec(peer)?.[1]).join(" "))).toEqual(expected);
});
