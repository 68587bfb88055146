import { checkoutPath } from "../../src/runtime/checkout.js";
import type { Purpose } from "./setup/prerequisites.js";

/** A network that the demo deploys on local lab hosts. */
export interface Demo {
  /** The description in `--help`. */
  readonly shows: string;
  /** The stack name. The stack file is `Pulumi.<stack>.yaml`. */
  readonly stack: string;
  /**
   * Names of the demo's lab hosts. They are unique across demos, so that several demos can run at once.
   * The list is empty if the demo runs on the lab's Kubernetes cluster.
   */
  readonly hosts: readonly string[];
  /** Simulated host capacity, for a stack that needs more than this machine has. Passed to `lab up --promise`. */
  readonly promise?: string;
  /** The source of the images. Without downloads, published images are built instead. */
  readonly images: "published" | "stubs" | "vendor package";
  /** Prerequisites beyond those of every demo. Java is needed only to build images. */
  readonly purposes: readonly Purpose[];
  /** The final check: a title, and arguments for `npx consortium`. Absent for the demo with several stacks, which has its own steps. */
  readonly proof?: { readonly title: string; readonly args: readonly string[] };
}

const verified = {
  title: "ledger verify --write: commit a transaction and compare the peers",
  args: ["ledger", "verify", "--write", "--org", "Org1"],
} as const satisfies Demo["proof"];

/** The demos, by their names in `npm run demo`. */
export const demos: Readonly<Record<string, Demo>> = {
  fabric: {
    shows: "Fabric on Raft, 3 orderers and 3 peers on 4 hosts",
    stack: "dev",
    hosts: ["s1", "s2", "s3", "s4"],
    images: "published",
    purposes: [],
    proof: verified,
  },
  kafka: {
    shows: "Fabric on Kafka, with 3 ZooKeeper servers and 4 brokers, on 4 hosts",
    stack: "kafka",
    hosts: ["b1", "b2", "b3", "b4"],
    images: "published",
    purposes: ["java"],
    proof: verified,
  },
  kubernetes: {
    shows: "Fabric on Raft, on a Kubernetes cluster of 3 nodes (needs micromamba)",
    stack: "kubernetes",
    hosts: [],
    images: "published",
    purposes: ["conda", "cluster"],
    proof: verified,
  },
  partners: {
    shows: "Fabric with two owners, each with its own stack and keys, on 2 hosts",
    stack: "partners",
    hosts: ["n1", "n2"],
    images: "published",
    purposes: [],
  },
  fisco: {
    shows: "FISCO BCOS 2.9, 4 nodes on 4 hosts (node and console are stubs)",
    stack: "fisco4",
    hosts: ["f1", "f2", "f3", "f4"],
    promise: "disk=60GiB",
    images: "stubs",
    purposes: [],
    proof: { title: "status: the chain's sealers and their heights", args: ["status"] },
  },
  fisco3: {
    shows: "FISCO BCOS 3.x Air, 4 sealers and an observer on 4 hosts (the node is a stub)",
    stack: "fisco3",
    hosts: ["a1", "a2", "a3", "a4"],
    promise: "disk=60GiB",
    images: "stubs",
    purposes: [],
    proof: {
      title: "ledger verify --write: commit a transaction and compare the blocks",
      args: ["ledger", "verify", "--write"],
    },
  },
  wefe: {
    shows:
      "WeFe, with a union, its FISCO BCOS chain and one member, on 2 hosts (closed-source services are stubs; needs micromamba)",
    stack: "wefe-demo",
    hosts: ["u1", "m1"],
    promise: "cpus=9,memory=36GiB,disk=300GiB",
    images: "vendor package",
    purposes: ["conda"],
    proof: { title: "status: union, member and chain", args: ["status"] },
  },
};

/** Returns the directory of the Pulumi project that has a demo's stack file. */
export const projectOf = (stack: string) => (stack === "dev" ? checkoutPath() : checkoutPath("examples"));
