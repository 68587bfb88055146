import { checkoutPath } from "../../../../src/runtime/checkout.js";
import {
  fabricBase,
  fabricInputs,
  fabricPrograms,
  fabricSettings,
  minorOf,
  pinnedRelease,
  sampleConfig,
} from "../fabric.js";
import type { LabImage } from "../image.js";

/** For tests only. See README.md in this directory. */
export const fabricTools: LabImage = {
  name: "fabric-tools",
  version: minorOf(pinnedRelease),
  inputs: [...fabricInputs, checkoutPath("dev", "lab", "images", "fabric-tools")],
  async content() {
    const programs = ["configtxgen", "configtxlator", "cryptogen", "osnadmin", "peer"];
    return {
      config: { ...fabricSettings("fabric-tools", pinnedRelease), command: ["sh"] },
      layers: [
        await fabricBase(),
        [...(await fabricPrograms(pinnedRelease, programs)), ...(await sampleConfig(pinnedRelease, ["."]))],
      ],
    };
  },
};
