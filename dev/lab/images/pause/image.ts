import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { type LabImage, originLabels, searchPath } from "../image.js";

/** See README.md in this directory. */
export const pause: LabImage = {
  name: "pause",
  version: "1.0",
  inputs: [checkoutPath("dev", "lab", "images", "pause"), checkoutPath("dev", "lab", "images", "base.ts")],
  async content() {
    return {
      config: {
        env: [searchPath],
        entrypoint: ["/bin/sleep", "2147483647"],
        labels: originLabels("pause", "1.0", "Debian busybox-static"),
      },
      layers: [await baseEntries()],
    };
  },
};
