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

/** Defines the orderer image of a release. See README.md in this directory. */
export function ordererImage(release: FabricRelease): LabImage {
  return {
    name: "fabric-orderer",
    version: minorOf(release),
    inputs: [...fabricInputs, checkoutPath("dev", "lab", "images", "fabric-orderer")],
    async content() {
      return {
        config: {
          ...fabricSettings("fabric-orderer", release),
          command: ["orderer", "start"],
          ports: ["7050/tcp"],
        },
        layers: [
          await fabricBase(),
          [
            ...(await fabricPrograms(release, ["orderer"])),
            ...(await sampleConfig(release, ["orderer.yaml", "configtx.yaml", "msp"])),
            { kind: "directory", path: "/var/hyperledger" },
          ],
        ],
      };
    },
  };
}

/** The orderer image that setup builds. */
export const fabricOrderer: LabImage = ordererImage(pinnedRelease);
