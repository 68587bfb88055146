import type { TierRows } from "../tier-rows.js";

const GiB = 1024;

/*
 * Sources:
 * - hardware_requirements.md (FISCO BCOS 2.x documentation): a node with one group needs at least 1 core and 1 GB,
 *   and 8 cores and 8 GB are recommended. The page gives no figure for disk growth.
 * - hardware_requirements.md (3.x documentation): at least 4 cores and 8 GB, and 8 cores and 32 GB are recommended.
 * - WeFe's deployment defaults: a union server, including its 2 nodes, has 4 cores, 16 GB and a 300 GB disk (trial);
 *   8 cores, 16 GB and 500 GB (economy); or 16 cores, 32 GB and 500 GB (production).
 */

const smallConsole = {
  cpus: 0.25,
  memoryMiB: 512,
  diskMiB: 1 * GiB,
  source: "estimate: a JVM used only interactively",
};

/** Resource limits of the FISCO BCOS roles by tier. */
export const fiscoTiers = {
  trial: {
    "fisco-node": {
      cpus: 1,
      memoryMiB: 1 * GiB,
      diskMiB: 20 * GiB,
      source: "FISCO BCOS hardware_requirements.md: the minimum for a node; disk is an estimate",
    },
    "fisco-air-node": {
      cpus: 1,
      memoryMiB: 1 * GiB,
      diskMiB: 20 * GiB,
      source:
        "estimate, below the documented minimum: an idle 3.2.0 node was measured at 48 MB and 3 % of a core",
    },
    "fisco-console": smallConsole,
  },
  economy: {
    "fisco-node": {
      cpus: 2,
      memoryMiB: 4 * GiB,
      diskMiB: 50 * GiB,
      source:
        "FISCO BCOS hardware_requirements.md: half the recommended memory; CPUs and disk are sized so that 2 nodes use half of a WeFe economy server. On a WeFe union server, nodes get less memory (see wefe.md)",
    },
    "fisco-air-node": {
      cpus: 4,
      memoryMiB: 6 * GiB,
      diskMiB: 100 * GiB,
      source:
        "FISCO BCOS 3.x hardware_requirements.md: fits the minimum server of 4 cores and 8 GB; disk is an estimate",
    },
    "fisco-console": smallConsole,
  },
  production: {
    "fisco-node": {
      cpus: 4,
      memoryMiB: 8 * GiB,
      diskMiB: 100 * GiB,
      source:
        "The memory and half of the CPU cores that FISCO BCOS recommends (hardware_requirements.md). At this size, two nodes use half of a production-tier WeFe server. On a WeFe union server, nodes get less memory (see wefe.md)",
    },
    "fisco-air-node": {
      cpus: 8,
      memoryMiB: 28 * GiB,
      diskMiB: 500 * GiB,
      source:
        "FISCO BCOS 3.x hardware_requirements.md: fits the recommended server of 8 cores and 32 GB; disk is an estimate",
    },
    "fisco-console": { ...smallConsole, cpus: 0.5, memoryMiB: 1 * GiB },
  },
} as const satisfies TierRows;
