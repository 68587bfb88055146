import { baseGo, baseJre, baseMaven, baseNode } from "./chaincode-bases/image.js";
import { couchdbImage } from "./couchdb/image.js";
import { fabricKafka } from "./fabric-kafka/image.js";
import { fabricOrderer } from "./fabric-orderer/image.js";
import { fabricPeer } from "./fabric-peer/image.js";
import { fabricTools } from "./fabric-tools/image.js";
import { fabricZookeeper } from "./fabric-zookeeper/image.js";
import { fiscoBcos } from "./fisco-bcos/image.js";
import { fiscoBcosAir } from "./fisco-bcos-air/image.js";
import { fiscoConsole } from "./fisco-console/image.js";
import type { LabImage } from "./image.js";
import { mariadb } from "./mariadb/image.js";
import { mongo } from "./mongo/image.js";
import { exporter, monitoringImages } from "./monitoring/image.js";
import { mycc } from "./mycc/image.js";
import { nginx } from "./nginx/image.js";
import { pause } from "./pause/image.js";
import { redis } from "./redis/image.js";
import { registry } from "./registry/image.js";
import { restic } from "./restic/image.js";
import type { SavedImage } from "./saved.js";
import { wefeStub } from "./wefe-stub/image.js";

/**
 * The groups of images that are built together. `npm run setup` builds only `fabric`; the others are built on demand.
 * Each network type's group includes the registry, which all stacks use.
 */
export const imageGroups = {
  /** Images of the Fabric demo. */
  fabric: [registry, mycc, fabricZookeeper, fabricKafka, fabricOrderer, fabricPeer, fabricTools],
  /** Base images for building chaincodes from source. */
  "go-chaincode": [baseGo],
  "node-chaincode": [baseNode],
  "java-chaincode": [baseMaven, baseJre],
  /** FISCO BCOS stubs. */
  fisco: [registry, fiscoBcos, fiscoConsole],
  /** A FISCO BCOS 3.x Air node: the stub, or the archive that `CONSORTIUM_FISCO3_IMAGE` names. */
  fisco3: [registry, fiscoBcosAir],
  /** Images of the WeFe package fixture and its chain. */
  wefe: [registry, mariadb, mongo, redis, nginx, wefeStub, fiscoBcos, fiscoConsole],
  /** The state database for rich queries. */
  couchdb: [couchdbImage("3.2.2")],
  /** The image of `backup` and `restore`. */
  backup: [restic],
  /** The images of `consortium:monitoring`. */
  monitoring: monitoringImages,
  /** What every cluster needs: the pod sandbox, and the exporter, on which the members' readiness depends. */
  cluster: [pause, exporter],
  /** Images preloaded on the lab's Kubernetes nodes, if they have been built: Fabric and those of every cluster. */
  kubernetes: [pause, exporter, mycc, fabricZookeeper, fabricKafka, fabricOrderer, fabricPeer],
} as const satisfies Readonly<Record<string, readonly (LabImage | SavedImage)[]>>;
export type ImageGroup = keyof typeof imageGroups;

/** All lab images, without duplicates. */
export const images: readonly (LabImage | SavedImage)[] = [...new Set(Object.values(imageGroups).flat())];

/** Parses a group name. @throws Error that lists the valid groups */
export function imageGroupOf(name: string): ImageGroup {
  if (isGroup(name)) return name;
  throw new Error(`unknown image group ${name}. Valid groups: ${Object.keys(imageGroups).join(", ")}`);
}

function isGroup(name: string): name is ImageGroup {
  return Object.hasOwn(imageGroups, name);
}
