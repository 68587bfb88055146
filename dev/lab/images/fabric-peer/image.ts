import { checkoutPath } from "../../../../src/runtime/checkout.js";
import {
  type FabricRelease,
  fabricBase,
  fabricInputs,
  fabricPrograms,
  fabricSettings,
  minorOf,
  pinnedRelease,
  sampleConfig,
} from "../fabric.js";
import type { LabImage } from "../image.js";
import { folderEntries } from "../layer.js";

/** Defines the peer image of a release. See README.md in this directory. */
export function peerImage(release: FabricRelease): LabImage {
  return {
    name: "fabric-peer",
    version: minorOf(release),
    inputs: [...fabricInputs, checkoutPath("dev", "lab", "images", "fabric-peer")],
    async content() {
      return {
        config: {
          ...fabricSettings("fabric-peer", release),
          command: ["peer", "node", "start"],
          ports: ["7051/tcp"],
        },
        layers: [
          await fabricBase(),
          [
            ...(await fabricPrograms(release, ["peer"])),
            ...(await sampleConfig(release, ["core.yaml", "msp"])),
            ...(await folderEntries("/opt/hyperledger/ccaas_builder/bin", release.chaincodeBuilder)),
            { kind: "directory", path: "/var/hyperledger" },
          ],
        ],
      };
    },
  };
}

/** The peer image that setup builds. */
export const fabricPeer: LabImage = peerImage(pinnedRelease);
