/** How each fixture is deployed. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import type { StackInput } from "../../src/config/schema.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { withJournal } from "../../src/state/journal.js";
import { generatedNetwork } from "../support/simulated/network.js";
import type { SimulatedStack } from "../support/simulated/stack.js";
import { writeWefeFixture } from "../support/wefe-package.js";
import { fixtures } from "./stack.js";

const { servers, fabric } = generatedNetwork({ servers: 4, organizations: 1, channels: 1 });
/** The images are pinned, as a lock file does, so that other defaults change nothing. */
const common = (...images: string[]) =>
  ({
    tier: "trial",
    data: "keep",
    servers,
    images: {
      references: Object.fromEntries(
        images.map((name) => [name, `198.51.100.254:5000/${name}@sha256:${sha256(name)}`]),
      ),
    },
  }) as const;
const members = (role: string, ids: number[]) =>
  Object.fromEntries(ids.map((id) => [`${role}${id}`, { server: `s${id - 1}`, id }]));

const chain = {
  version: "3.16.3",
  agencies: { bank: { nodes: { node0: "s0", node1: "s1", node2: "s2", node3: "s3" } } },
};

const networks = {
  raft: {
    ...common("fabric-orderer", "fabric-peer", "couchdb", "basic"),
    fabric: {
      ...fabric,
      organizations: {
        Org0: {
          domain: "org0.example.com",
          peers: { peer0: "s3" },
          anchors: ["peer0"],
          stateDatabase: "couchdb",
        },
      },
    },
  },
  kafka: {
    ...common("fabric-orderer", "fabric-peer", "fabric-kafka", "fabric-zookeeper"),
    fabric: {
      ...fabric,
      ordering: {
        type: "kafka",
        organization: fabric.ordering.organization,
        orderers: { orderer0: "s0" },
        zookeeper: members("zookeeper", [1, 2, 3]),
        kafka: members("kafka", [1, 2, 3, 4]),
      },
      channels: { ch0: { organizations: ["Org0"] } },
    },
  },
  bft: {
    ...common("fabric-orderer", "fabric-peer", "basic"),
    fabric: {
      ...fabric,
      version: "3.1",
      ordering: {
        type: "BFT",
        organization: fabric.ordering.organization,
        orderers: { orderer0: "s0", orderer1: "s1", orderer2: "s2", orderer3: "s3" },
      },
    },
  },
  fisco: { ...common("fisco-bcos-air"), fisco: chain },
  sm: { ...common("fisco-bcos-air"), fisco: { ...chain, crypto: "sm" } },
} satisfies Record<string, StackInput>;

/** Deploys to an empty stack. @returns the files of the project that an update needs, apart from the stack file */
type Deployment = (stack: SimulatedStack) => Promise<string[]>;

const fromStackFile =
  (settings: StackInput): Deployment =>
  async (stack) => {
    await stack.configure(settings);
    await stack.up();
    return [];
  };

export const deployments: Readonly<Record<string, Deployment>> = {
  raft: fromStackFile(networks.raft),
  kafka: fromStackFile(networks.kafka),
  bft: fromStackFile(networks.bft),
  fisco: fromStackFile(networks.fisco),
  sm: fromStackFile(networks.sm),

  async wefe(stack) {
    const vendorPackage = await writeWefeFixture(stack.folder, stack.folder);
    await stack.configure({
      ...common("fisco-bcos", "fisco-console"),
      servers: { s0: servers.s0, s1: servers.s1 },
      accept: ["wefe-default-credentials"],
      fisco: {
        version: "2.9.1",
        agencies: { union: { nodes: { node0: "s0", node1: { server: "s0", p2pPort: 30301 } } } },
        console: { server: "s0", agency: "union" },
        acceptNoFaultTolerance: true,
      },
      wefe: { package: vendorPackage, union: { server: "s0" }, members: { alpha: { server: "s1" } } },
    });
    await stack.up();
    return [vendorPackage, ...vendorPackage.images.amd64].map(({ path }) => path);
  },

  async monitoring(stack) {
    const images = Object.keys(networks.raft.images.references);
    await stack.configure({
      ...networks.raft,
      ...common(...images, "exporter", "node-exporter", "prometheus", "alertmanager"),
      monitoring: { server: "s0" },
    });
    const receivers = "{ route: { receiver: ops }, receivers: [{ name: ops }] }";
    await stack.pulumi(
      "config",
      "set",
      "--secret",
      "--path",
      "consortium:monitoring.alertmanagerConfig",
      receivers,
    );
    await stack.up();
    return [];
  },

  async component(stack) {
    const program = `import { RandomId } from "@pulumi/random";
import { Consortium } from "consortium";

new RandomId("database", { byteLength: 8 });
await Consortium.create("network", ${JSON.stringify({ ...networks.raft, data: "delete" }, null, 2)}, { stack: "ledger" });
`;
    await writeFile(join(stack.folder, "program.mjs"), program);
    await stack.up();
    return ["program.mjs"];
  },

  /** The program creates the servers. */
  async machines(stack) {
    await stack.useProgram(await readFile(checkoutPath("test/support/simulated/machines.mjs"), "utf8"));
    await writeFile(join(stack.folder, "cloud.json"), "{}\n");
    const zones = Object.keys(servers).map((name) => [name, { zone: name }]);
    await fromStackFile({ ...networks.raft, servers: Object.fromEntries(zones) })(stack);
    return ["program.mjs", "cloud.json"];
  },

  /** Two of the three phases are applied. */
  async rotation(stack) {
    await fromStackFile({ ...networks.raft, data: "delete" })(stack);
    for (const _phase of ["trust", "reissue"]) {
      await stack.consortium("certs", "rotate-ca", "Org0", "--yes");
      await stack.up();
    }
    return [];
  },

  /** Operations need servers, so the journal is the one that the runner wrote on fakes. */
  async unfinished(stack) {
    await fromStackFile(networks.raft)(stack);
    const journals = await readFile(join(fixtures, manifest.version, "journals.json"), "utf8");
    const { rebuild } = JSON.parse(journals.replaceAll("--stack dev", "--stack sim"))[
      "recover node orderer2.example.com"
    ];
    await stack.importState(withJournal(await stack.exportState(), rebuild, new Date()));
    return [];
  },
};
