import { mkdir } from "node:fs/promises";
import { cachePath, checkoutPath } from "../../../../src/cli/checkout.js";
import { goBuild } from "../../../tools/go-tools.js";
import type { LabImage } from "../image.js";
import { originLabels } from "../image.js";
import { fileEntry } from "../layer.js";

/** See README.md in this directory. */
export const mycc: LabImage = {
  name: "mycc",
  version: "1.0",
  inputs: [checkoutPath("dev", "lab", "images", "mycc"), checkoutPath("assets/images", "mycc")],
  async content(onLine) {
    const program = cachePath("images", "parts", "mycc");
    await mkdir(cachePath("images", "parts"), { recursive: true });
    const args = ["-ldflags=-s -w -buildid=", "-o", program, "."];
    await goBuild(checkoutPath("assets/images", "mycc"), args, onLine);
    return {
      config: {
        env: [],
        entrypoint: ["/chaincode"],
        labels: originLabels("mycc", "1.0", "lab/images/mycc"),
      },
      layers: [[await fileEntry("/chaincode", program), { kind: "directory", path: "/tmp", mode: 0o1777 }]],
    };
  },
};
