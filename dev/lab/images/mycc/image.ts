import { mkdir } from "node:fs/promises";
import { cachePath, checkoutPath } from "../../../../src/cli/checkout.js";
import { run } from "../../../../src/runtime/process.js";
import type { LabImage } from "../image.js";
import { originLabels } from "../image.js";
import { fileEntry } from "../layer.js";

/** See README.md in this directory. */
export const mycc: LabImage = {
  name: "mycc",
  version: "1.0",
  inputs: [checkoutPath("dev", "lab", "images", "mycc"), checkoutPath("images", "mycc")],
  async content(onLine) {
    const program = cachePath("images", "parts", "mycc");
    await mkdir(cachePath("images", "parts"), { recursive: true });
    await run(["go", "build", "-p", "2", "-trimpath", "-ldflags", "-s -w -buildid=", "-o", program, "."], {
      cwd: checkoutPath("images", "mycc"),
      env: { CGO_ENABLED: "0", GOFLAGS: "-mod=readonly -buildvcs=false" },
      onLine,
    });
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
