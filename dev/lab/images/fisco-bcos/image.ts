import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { type LabImage, searchPath } from "../image.js";
import { nodeEntries, nodeInputs } from "../node.js";
import { programEntry } from "../program.js";
import { stubLabels } from "../stub.js";

const version = "2.9.1-stand-in";

/** See README.md in this directory. */
export const fiscoBcos: LabImage = {
  name: "fisco-bcos",
  version,
  inputs: [
    checkoutPath("dev", "lab", "images", "fisco-bcos"),
    checkoutPath("dev", "lab", "images", "stub.ts"),
    checkoutPath("dev", "lab", "stubs", "fisco"),
    ...nodeInputs,
  ],
  async content(onLine) {
    return {
      config: {
        env: [searchPath],
        entrypoint: ["fisco-bcos"],
        ports: ["30300/tcp", "20200/tcp", "8545/tcp"],
        labels: stubLabels("fisco-bcos", "fiscoorg/fiscobcos:v2.9.1", version),
      },
      layers: [
        await baseEntries(),
        await nodeEntries(onLine),
        [
          await programEntry("/usr/local/lib/fisco-bcos.mjs", "dev/lab/stubs/fisco/main.ts"),
          {
            kind: "file",
            path: "/usr/local/bin/fisco-bcos",
            mode: 0o755,
            content: '#!/bin/sh\nexec node /usr/local/lib/fisco-bcos.mjs "$@"\n',
          },
        ],
      ],
    };
  },
};
