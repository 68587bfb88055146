import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fabricImagesWith } from "../lab/images/build.js";
import { couchdbImage } from "../lab/images/couchdb/image.js";
import { thirteen } from "../lab/names.js";
import { cached } from "../ops/checkout.js";
import type { BedName } from "./beds.js";
import { type Edit, organizationOf, useArchives } from "./edits.js";

/** What a bed is made of. */
export interface Shape {
  readonly stack: string;
  readonly file: string;
  readonly hosts: readonly string[];
  /** Hosts with a disk of their own, for the fault that fills it. Default: none. */
  readonly ownDisk?: readonly string[];
  /** What this machine lacks for it, with the remedy. Default: nothing. */
  lacks?(): string | undefined;
  /** Makes what it needs. @returns how its stack differs from the file. Default: in nothing */
  prepare?(say: (line: string) => void): Promise<Edit>;
}

const onKafka = { file: "Pulumi.kafka.yaml", hosts: ["b1", "b2", "b3", "b4"] };
const onRaft = { file: "Pulumi.dev.yaml", hosts: ["s1", "s2", "s3", "s4"] };

/** The shape of every bed. */
export const shapes: Readonly<Record<BedName, Shape>> = {
  kafka: { ...onKafka, stack: "faults", ownDisk: ["b4"] },
  raft: { ...onRaft, stack: "faults-raft" },
  couchdb: {
    ...onRaft,
    stack: "faults-couchdb",
    lacks: () =>
      spawnSync("micromamba", ["--version"]).status === 0
        ? undefined
        : "install micromamba, which fetches CouchDB",
    async prepare(say) {
      const archives = await fabricImagesWith("couchdb-3.2", [couchdbImage("3.2.2")], say);
      return (config) => {
        useArchives(config, archives);
        organizationOf(config, "Org5").stateDatabase = "couchdb";
      };
    },
  },
  bft: {
    ...onRaft,
    stack: "faults-bft",
    file: "test/stacks/bft.yaml",
    lacks: () =>
      existsSync(cached("images", "fabric-3.1"))
        ? undefined
        : "bring Fabric 3.1: npm run lab -- images --fabric-programs FOLDER",
  },
  kafkaTls: {
    ...onKafka,
    stack: "faults-tls",
    // The fifth is for a further broker.
    hosts: [...onKafka.hosts, "b5"],
    prepare: async () => (config) => {
      config["consortium:data"] = "keep";
      config["consortium:accept"] = [];
      config["consortium:fabric"].ordering.tls = true;
    },
  },
  kafka13: { stack: "faults13", file: "test/stacks/lab13.yaml", hosts: thirteen },
};
