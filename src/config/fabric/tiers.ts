import type { TierRows } from "../tier-rows.js";

const GiB = 1024;

/*
 * Sources:
 * - Fabric deployment guide (deployment_guide_overview.rst): an orderer needs about 1 CPU and 2 GB, and a peer needs
 *   about three times as much.
 * - Huawei BCS user guide: each peer needs 4 vCPUs and 8 GB in commercial use.
 * - kafka.rst (Fabric 1.4 documentation): retention must be unlimited (log.retention.ms=-1). This project's default
 *   maximum message size is 10 MiB.
 * - Measured: the resident memory of each idle service in the demo network (ZooKeeper 64 MB, Kafka 350 MB at
 *   -Xmx512m, orderer 35 MB, peer 71 MB, Go chaincode 13 MB).
 * - Disk: one year at 1 tx/s and 5 KiB per transaction needs 150 GiB, which leaves a quarter of 200 GiB free.
 */

const professional =
  "Huawei BCS user guide, tables 1-1 and 2-4: 3 orderers and 4 peers on 4 vCPUs, 8 GB and 510 GB of disk";
const enterprise =
  "Huawei BCS user guide, tables 1-1 and 2-4: 4 orderers and 10 peers on 8 vCPUs, 16 GB and 510 GB of disk";

const fabricCa = {
  cpus: 0.25,
  memoryMiB: 256,
  diskMiB: 1 * GiB,
  source: "measured 11 MB, and 1 MB of disk, with 500 users",
};

/** Resource limits of the Fabric roles by tier. */
export const fabricTiers = {
  trial: {
    zookeeper: {
      cpus: 0.25,
      memoryMiB: 512,
      heapMiB: 256,
      diskMiB: 512,
      source: "measured 64 MB; limit = twice the heap",
    },
    kafka: {
      cpus: 0.75,
      memoryMiB: 1 * GiB,
      heapMiB: 512,
      diskMiB: 2 * GiB,
      source: "measured 350 MB at -Xmx512m; limit = twice the heap",
    },
    orderer: { cpus: 0.25, memoryMiB: 256, diskMiB: 1 * GiB, source: "measured 35 MB" },
    couchdb: {
      cpus: 0.25,
      memoryMiB: 512,
      diskMiB: 1 * GiB,
      source: "estimate: same as its peer",
    },
    peer: { cpus: 0.5, memoryMiB: 512, diskMiB: 1 * GiB, source: "measured 71 MB" },
    chaincode: { cpus: 0.25, memoryMiB: 128, diskMiB: 128, source: "measured 13 MB (Go)" },
    "fabric-ca": { ...fabricCa, cpus: 0.1, memoryMiB: 128 },
  },
  economy: {
    zookeeper: {
      cpus: 0.5,
      memoryMiB: 1 * GiB,
      heapMiB: 512,
      diskMiB: 10 * GiB,
      source: "fabric-zookeeper image with -Xmx512m; limit = twice the heap",
    },
    kafka: {
      cpus: 1,
      memoryMiB: 2 * GiB,
      heapMiB: 1 * GiB,
      diskMiB: 50 * GiB,
      source:
        "Fabric kafka.rst: -Xmx1G for 10 MiB messages, plus 1 GiB for the page cache; the disk is a quarter of the production size",
    },
    orderer: {
      cpus: 0.5,
      memoryMiB: 1 * GiB,
      diskMiB: 50 * GiB,
      source: "half the size in Fabric's deployment guide; the disk is a quarter of the production size",
    },
    couchdb: {
      cpus: 0.5,
      memoryMiB: 768,
      diskMiB: 25 * GiB,
      source:
        "estimate: CouchDB, the peer and its chaincode together use half of a Huawei BCS peer (2 vCPUs, 4 GB)",
    },
    peer: {
      cpus: 1.5,
      memoryMiB: 3 * GiB,
      diskMiB: 50 * GiB,
      source:
        "Fabric deployment guide: three times an orderer's resources; the disk is a quarter of the production size",
    },
    chaincode: {
      cpus: 0.25,
      memoryMiB: 256,
      diskMiB: 1 * GiB,
      source: "estimate: 20 times the measured 13 MB",
    },
    "fabric-ca": fabricCa,
  },
  production: {
    zookeeper: {
      cpus: 1,
      memoryMiB: 2 * GiB,
      heapMiB: 1 * GiB,
      diskMiB: 20 * GiB,
      source: "twice the fabric-zookeeper image's -Xmx512m; limit = twice the heap",
    },
    kafka: {
      cpus: 2,
      memoryMiB: 6 * GiB,
      heapMiB: 2 * GiB,
      diskMiB: 200 * GiB,
      source:
        "Fabric kafka.rst: -Xmx1G or more for 10 MiB messages, plus twice the heap size for the page cache; the disk holds one year at 1 tx/s",
    },
    orderer: {
      cpus: 1,
      memoryMiB: 2 * GiB,
      diskMiB: 200 * GiB,
      source: "Fabric deployment guide: 1 CPU, 2 GB; the disk holds one year at 1 tx/s",
    },
    couchdb: {
      cpus: 0.5,
      memoryMiB: 1 * GiB,
      diskMiB: 100 * GiB,
      source:
        "the part of a Huawei BCS peer (4 vCPUs, 8 GB) that the peer, chaincode and system do not use; the disk is half the size of the peer's",
    },
    peer: {
      cpus: 3,
      memoryMiB: 6 * GiB,
      diskMiB: 200 * GiB,
      source:
        "Fabric deployment guide: three times an orderer's resources; the disk holds one year at 1 tx/s",
    },
    chaincode: {
      cpus: 0.5,
      memoryMiB: 512,
      diskMiB: 1 * GiB,
      source: "the part of a Huawei BCS peer (4 vCPUs, 8 GB) that the peer, CouchDB and system do not use",
    },
    "fabric-ca": fabricCa,
  },
  professional: {
    orderer: { cpus: 0.25, memoryMiB: 512, diskMiB: 50 * GiB, source: professional },
    couchdb: { cpus: 0.2, memoryMiB: 384, diskMiB: 20 * GiB, source: professional },
    peer: { cpus: 0.5, memoryMiB: 768, diskMiB: 60 * GiB, source: professional },
    chaincode: { cpus: 0.1, memoryMiB: 128, diskMiB: 128, source: professional },
    "fabric-ca": fabricCa,
  },
  enterprise: {
    orderer: { cpus: 0.25, memoryMiB: 512, diskMiB: 30 * GiB, source: enterprise },
    couchdb: { cpus: 0.2, memoryMiB: 384, diskMiB: 10 * GiB, source: enterprise },
    peer: { cpus: 0.4, memoryMiB: 768, diskMiB: 25 * GiB, source: enterprise },
    chaincode: { cpus: 0.1, memoryMiB: 128, diskMiB: 128, source: enterprise },
    "fabric-ca": fabricCa,
  },
} as const satisfies TierRows;
