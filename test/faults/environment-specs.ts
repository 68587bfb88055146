import { relative } from "node:path";
import type { HostSettings } from "../../dev/lab/host-settings.js";
import { buildFabricImageSet, ensureImages } from "../../dev/lab/images/build.js";
import { couchdbImage } from "../../dev/lab/images/couchdb/image.js";
import { fabricCaImage } from "../../dev/lab/images/fabric-ca/image.js";
import { currentLab } from "../../dev/lab/lab.js";
import type { SimulatedCapacity } from "../../dev/lab/simulated-capacity.js";
import { ensureWefePackage } from "../../dev/lab/wefe-package/build.js";
import { hasMicromamba } from "../../dev/tools/conda.js";
import { cachePath, root } from "../../src/runtime/checkout.js";
import { fabricCaPrograms } from "../support/fabric-ca.js";
import { importOnAllNodes } from "./cluster.js";
import { type Edit, mychannelOf, organizationOf, redefineChaincode, useArchives } from "./edits.js";
import type { EnvironmentName } from "./environments.js";
import { chainHosts, prepareChain } from "./fisco/environment.js";
import { fabricArchives, missingFabricImages, previousArchive, useFabric } from "./releases.js";

/** The specification of a test environment. */
export interface EnvironmentSpec {
  readonly stack: string;
  readonly file: string;
  readonly hosts: readonly string[];
  /** The network type. Default: Fabric. */
  readonly network?: "fisco";
  /** The nodes' program in the results, unless its image tells. Default: `Fabric`. */
  readonly program?: string;
  /** The capacity that the hosts report. Default: this machine's. */
  readonly capacity?: SimulatedCapacity;
  /** Number of lab cluster nodes, if the stack runs on the cluster instead of hosts. */
  readonly nodes?: number;
  /** Hosts with a dedicated disk, for the disk-full fault. Default: none. */
  readonly ownDisk?: readonly string[];
  /** How hosts differ from the default, by name. */
  readonly settings?: Readonly<Record<string, HostSettings>>;
  /** Returns instructions for installing a missing prerequisite, or undefined if nothing is missing. */
  missingPrerequisite?(): string | undefined;
  /** Builds the prerequisites. @returns the edit to apply to the stack file. Default: no edit */
  prepare?(logProgress: (line: string) => void): Promise<Edit>;
}

const onKafka = { file: "examples/Pulumi.kafka.yaml", hosts: ["b1", "b2", "b3", "b4"] };
const onRaft = { file: "Pulumi.dev.yaml", hosts: ["s1", "s2", "s3", "s4"] };
const onBft = { ...onRaft, file: "test/snapshots/stacks/bft.yaml" };

const onCluster = {
  file: "examples/Pulumi.kubernetes.yaml",
  hosts: [],
  missingPrerequisite: checkMicromamba,
};

function checkMicromamba(): string | undefined {
  return hasMicromamba() ? undefined : "install micromamba, which downloads packages from conda-forge";
}

async function withCouchdb(logProgress: (line: string) => void): Promise<Edit> {
  const archives = await buildFabricImageSet(
    `couchdb-3.2-${currentLab().name}`,
    [couchdbImage("3.2.2")],
    logProgress,
  );
  await importOnAllNodes(archives, "couchdb");
  return (config) => {
    useArchives(config, archives);
    for (const name of ["Org1", "Org5"]) organizationOf(config, name).stateDatabase = "couchdb";
  };
}

function checkFabricCa(): string | undefined {
  return fabricCaPrograms
    ? checkMicromamba()
    : "set CONSORTIUM_FABRIC_CA_PROGRAMS to a directory with fabric-ca-server and fabric-ca-client";
}

const fabricCaArchives = () => `fabric-ca-${currentLab().name}`;

/** Reduces the network to one orderer and one peer on s1, and adds the image of Fabric CA. */
async function withFabricCaImage(logProgress: (line: string) => void): Promise<Edit> {
  const archives = await buildFabricImageSet(
    fabricCaArchives(),
    [fabricCaImage(fabricCaPrograms)],
    logProgress,
  );
  return (config) => {
    minimal(config);
    useArchives(config, archives);
    const { organizations, ordering } = config["consortium:fabric"];
    delete organizations.Org5;
    ordering.orderers = { orderer0: "s1" };
    mychannelOf(config).organizations = ["Org1"];
    redefineChaincode(config, { sequence: 1, policy: "OR('Org1MSP.peer')" });
  };
}

const retainData: Edit = (config) => {
  config["consortium:data"] = "keep";
};

const withoutTls: Edit = (config) => {
  config["consortium:accept"] = ["kafka-plaintext"];
  config["consortium:fabric"].ordering.tls = false;
};

/** Reduces the network to one peer per organisation. Org5's peer runs on s2, and everything else on s1. */
const minimal: Edit = (config) => {
  delete config["consortium:images"]?.registry;
  config["consortium:fabric"].ordering.orderers = { orderer0: "s1", orderer1: "s1", orderer2: "s1" };
  organizationOf(config, "Org1").peers = { peer0: "s1" };
  organizationOf(config, "Org5").peers = { bar: "s2" };
};

const raftKept: EnvironmentSpec = {
  file: onRaft.file,
  hosts: ["s1", "s2"],
  stack: "faults-kept",
  prepare: async () => (config) => {
    config["consortium:fabric"].ordering.orderers = { orderer0: "s1", orderer1: "s1", orderer2: "s1" };
    organizationOf(config, "Org1").peers = { peer0: "s1" };
    organizationOf(config, "Org5").peers = { bar: "s2", foo27: "s2" };
    config["consortium:data"] = "keep";
    organizationOf(config, "Org5").users = ["User1", "Eve"];
  },
};

const fisco: EnvironmentSpec = {
  stack: "faults-fisco",
  file: "examples/Pulumi.fisco3.yaml",
  network: "fisco",
  program: "unknown FISCO BCOS",
  hosts: chainHosts,
  capacity: { cpus: 8, memory: "12GiB", disk: "200GiB" },
  prepare: prepareChain,
};

const wefe: EnvironmentSpec = {
  program: "stub of WeFe 3.8",
  stack: "faults-wefe",
  file: "examples/Pulumi.wefe-demo.yaml",
  hosts: ["u1", "m1"],
  capacity: { cpus: 9, memory: "38GiB", disk: "310GiB" },
  prepare: (logProgress) => ensureWefePackage(logProgress).then(() => () => {}),
};

/** The specifications of all test environments. */
export const environmentSpecs: Readonly<Record<EnvironmentName, EnvironmentSpec>> = {
  kafka: { ...onKafka, stack: "faults", ownDisk: ["b4"], prepare: async () => withoutTls },
  raft: { ...onRaft, stack: "faults-raft" },
  drills: {
    ...onRaft,
    stack: "faults-drills",
    prepare: async () => (config) => {
      delete config["consortium:images"]?.registry;
      config["consortium:data"] = "keep";
      organizationOf(config, "Org5").users = ["User1", "Eve"];
    },
  },
  spare: {
    ...onRaft,
    stack: "faults-spare",
    hosts: ["s1", "s2", "s3"],
    missingPrerequisite: checkMicromamba,
    prepare: async () => (config) => {
      delete config["consortium:images"]?.registry;
      organizationOf(config, "Org1").peers = { peer0: "s1" };
      organizationOf(config, "Org5").peers = { bar: "s2" };
    },
  },
  small: { ...onRaft, stack: "faults-small", hosts: ["s1", "s2"], prepare: async () => minimal },
  onePeer: {
    ...onRaft,
    stack: "faults-one",
    hosts: ["s1", "s2"],
    prepare: async () => (config) => {
      minimal(config);
      const { organizations, ordering } = config["consortium:fabric"];
      delete organizations.Org5;
      ordering.orderers.orderer1 = "s2";
      Object.assign(ordering, { options: { snapshotIntervalSize: "64KiB" } });
      mychannelOf(config).organizations = ["Org1"];
      redefineChaincode(config, { sequence: 1, policy: "OR('Org1MSP.peer')" });
    },
  },
  patched: {
    ...onRaft,
    stack: "faults-patched",
    hosts: ["s1", "s2", "s3"],
    settings: { s3: { jump: "s1", user: "deploy" } },
    // The load's clients cannot reach s3, so it has no peer.
    prepare: async () => (config) => {
      organizationOf(config, "Org5").peers = { foo27: "s2", bar: "s1" };
    },
  },
  couchdb: {
    ...onRaft,
    stack: "faults-couchdb",
    missingPrerequisite: checkMicromamba,
    prepare: withCouchdb,
  },
  fabric24: {
    ...onBft,
    stack: "faults-upgrade",
    missingPrerequisite: () => checkMicromamba() ?? missingFabricImages("2.4", "3.1"),
    prepare: async () => (config) => {
      useFabric("2.4")(config);
      Object.assign(config["consortium:fabric"].ordering, { type: "etcdraft" });
      config["consortium:data"] = "keep";
    },
  },
  bft: { ...onBft, stack: "faults-bft", missingPrerequisite: () => missingFabricImages("3.1") },
  kafkaTls: {
    ...onKafka,
    stack: "faults-tls",
    // The fifth host is for an additional broker.
    hosts: [...onKafka.hosts, "b5"],
    prepare: async () => retainData,
  },
  raftKept,
  previousRelease: {
    ...onRaft,
    stack: "faults-release",
    missingPrerequisite: () =>
      previousArchive
        ? checkMicromamba()
        : "set CONSORTIUM_PREVIOUS_ARCHIVE to the consortium.tgz of the previous release",
  },
  signer: {
    ...raftKept,
    stack: "faults-signer",
    missingPrerequisite: checkFabricCa,
  },
  fabricCa: {
    ...onRaft,
    stack: "faults-ca",
    hosts: ["s1", "s2"],
    missingPrerequisite: checkFabricCa,
    prepare: withFabricCaImage,
  },
  // Its scenarios create a project for each owner, and do not deploy this stack.
  partners: {
    ...onRaft,
    stack: "faults-partners",
    hosts: ["n1", "n2", "n3"],
    missingPrerequisite: checkMicromamba,
  },
  fisco,
  fiscoSm: {
    ...fisco,
    stack: "faults-sm",
    missingPrerequisite: () =>
      process.env.CONSORTIUM_FISCO3_IMAGE
        ? undefined
        : "the stub has no SM; set CONSORTIUM_FISCO3_IMAGE to a real node",
    async prepare(logProgress) {
      const adapt = await prepareChain(logProgress);
      return (config) => {
        adapt(config);
        config["consortium:fisco"].crypto = "sm";
      };
    },
  },
  fisco2: {
    program: "stub of FISCO BCOS 2.9",
    stack: "fisco4",
    file: "examples/Pulumi.fisco4.yaml",
    hosts: ["f1", "f2", "f3", "f4"],
    // Each node requires 20 GiB, and one scenario puts two nodes on one host.
    capacity: { cpus: undefined, memory: undefined, disk: "60GiB" },
    prepare: (logProgress) => ensureImages("fisco", logProgress).then(() => () => {}),
  },
  wefe,
  wefeLarge: { ...wefe, stack: "faults-wefe-large", hosts: [...wefe.hosts, "m2", "d1"] },
  kubernetes: {
    ...onCluster,
    stack: "faults-k8s",
    nodes: 3,
    prepare: withCouchdb,
  },
  kubernetesRaft: { ...onCluster, stack: "faults-k8s-raft", nodes: 3 },
  kubernetesFabric24: {
    ...onCluster,
    stack: "faults-k8s-upgrade",
    nodes: 3,
    missingPrerequisite: () => checkMicromamba() ?? missingFabricImages("2.4", "3.1"),
    async prepare() {
      for (const image of ["fabric-orderer", "fabric-peer"])
        await importOnAllNodes(fabricArchives["2.4"], image);
      return useFabric("2.4");
    },
  },
  kubernetesSmall: {
    ...onCluster,
    stack: "faults-k8s-small",
    nodes: 1,
    prepare: async () => (config) => {
      minimal(config);
      config["consortium:fabric"].ordering.orderers = { orderer0: "s1" };
    },
  },
  kubernetesFabricCa: {
    ...onCluster,
    stack: "faults-k8s-ca",
    nodes: 1,
    missingPrerequisite: checkFabricCa,
    async prepare(logProgress) {
      const edit = await withFabricCaImage(logProgress);
      await importOnAllNodes(relative(root, cachePath("images", fabricCaArchives())), "fabric-ca");
      return edit;
    },
  },
  kubernetesKafka: {
    ...onCluster,
    stack: "faults-k8s-kafka",
    file: onKafka.file,
    nodes: 4,
    prepare: async () => (config) => {
      retainData(config);
      delete config["consortium:inventory"];
      delete config["consortium:images"]?.registry;
      config["consortium:cluster"] = {
        context: "consortium-lab",
        namespace: "fabric",
        createNamespace: true,
        outside: { type: "LoadBalancer", sourceRanges: ["10.0.0.0/8"] },
      };
    },
  },
};
