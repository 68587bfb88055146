import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { type LabImage, searchPath } from "../image.js";
import { nodeEntries, nodeInputs } from "../node.js";
import { programEntry } from "../program.js";
import { stubLabels } from "../stub.js";

const version = "3.8";

/** See README.md in this directory. */
export const wefeStub: LabImage = {
  name: "wefe-stand-in",
  version,
  inputs: [
    checkoutPath("dev", "lab", "images", "wefe-stub"),
    checkoutPath("dev", "lab", "images", "stub.ts"),
    checkoutPath("dev", "lab", "stubs", "fisco"),
    checkoutPath("dev", "lab", "stubs", "wefe"),
    ...nodeInputs,
  ],
  async content(onLine) {
    return {
      config: {
        env: [searchPath],
        entrypoint: ["wefe-stand-in"],
        workingDir: "/opt/service",
        labels: stubLabels("wefe-stand-in", "closed services of WeFe 3.8, ClickHouse, Nacos", version),
      },
      layers: [
        await baseEntries({}, ["nc", "wget"]),
        await nodeEntries(onLine),
        [
          await programEntry("/usr/local/lib/wefe-stand-in.mjs", "dev/lab/stubs/wefe/main.ts"),
          {
            kind: "file",
            path: "/usr/local/bin/wefe-stand-in",
            mode: 0o755,
            content: '#!/bin/sh\nexec node /usr/local/lib/wefe-stand-in.mjs "$@"\n',
          },
          { kind: "directory", path: "/opt/service/config" },
        ],
      ],
    };
  },
};
