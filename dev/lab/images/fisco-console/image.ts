import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { type LabImage, searchPath } from "../image.js";
import { fileEntry } from "../layer.js";
import { nodeEntries, nodeInputs } from "../node.js";
import { programEntry } from "../program.js";
import { stubLabels } from "../stub.js";

const folder = checkoutPath("dev", "lab", "images", "fisco-console");
const version = "2.9.2-stand-in";

/** See README.md in this directory. */
export const fiscoConsole: LabImage = {
  name: "fisco-console",
  version,
  inputs: [
    folder,
    checkoutPath("dev", "lab", "images", "stub.ts"),
    checkoutPath("dev", "lab", "stubs", "fisco"),
    checkoutPath("dev", "lab", "stubs", "fisco-console"),
    ...nodeInputs,
  ],
  async content(onLine) {
    return {
      config: {
        env: [searchPath],
        // Upstream has no console image. Like the vendor's image, this one idles so that commands can run in it.
        command: ["sh", "-c", "trap 'exit 0' TERM; while :; do sleep 3600 & wait $!; done"],
        workingDir: "/console",
        labels: stubLabels("fisco-console", "FISCO-BCOS/console 2.9.2", version),
      },
      layers: [
        await baseEntries(),
        await nodeEntries(onLine),
        [
          await programEntry("/console/apps/console.mjs", "dev/lab/stubs/fisco-console/main.ts"),
          await fileEntry("/console/start.sh", `${folder}/start.sh`),
          await fileEntry("/console/console.sh", `${folder}/console.sh`),
          await fileEntry("/console/contracts/solidity/HelloWorld.sol", `${folder}/HelloWorld.sol`),
          { kind: "directory", path: "/console/conf" },
          { kind: "directory", path: "/console/account" },
        ],
      ],
    };
  },
};
