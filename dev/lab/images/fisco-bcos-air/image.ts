import { resolve } from "node:path";
import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { debianParts } from "../debian.js";
import { type LabImage, searchPath } from "../image.js";
import { nodeEntries, nodeInputs } from "../node.js";
import { programEntry } from "../program.js";
import type { SavedImage } from "../saved.js";
import { stubLabels } from "../stub.js";

const name = "fisco-bcos-air";
const version = "3.16.4";

/** Path of the node's program, as in upstream's image. */
export const program = "/usr/local/bin/fisco-bcos";

const stub: LabImage = {
  name,
  version,
  inputs: [
    checkoutPath("dev", "lab", "images", "fisco-bcos-air", "image.ts"),
    checkoutPath("dev", "lab", "images", "stub.ts"),
    checkoutPath("dev", "lab", "stubs", "fisco"),
    checkoutPath("dev", "lab", "stubs", "fisco-air"),
    ...nodeInputs,
  ],
  async content(onLine) {
    return {
      config: {
        env: [searchPath],
        entrypoint: [program],
        command: ["--version"],
        ports: ["30300/tcp", "20200/tcp"],
        labels: stubLabels(name, `fiscoorg/fiscobcos:v${version}`, version),
      },
      layers: [
        await baseEntries(),
        await nodeEntries(onLine),
        // Upstream's image is based on Ubuntu, and a new node waits for the others with Bash.
        (await debianParts([], onLine, ["bash", "libtinfo6"])).entries,
        [
          await programEntry("/usr/local/bin/fisco-bcos.mjs", "dev/lab/stubs/fisco-air/main.ts"),
          {
            kind: "file",
            path: program,
            mode: 0o755,
            content: '#!/bin/sh\nexec node /usr/local/bin/fisco-bcos.mjs "$@"\n',
          },
        ],
      ],
    };
  },
};

const archive = process.env.CONSORTIUM_FISCO3_IMAGE;

/** The stub, or the image in the archive that `CONSORTIUM_FISCO3_IMAGE` names. See README.md in this directory. */
export const fiscoBcosAir: LabImage | SavedImage = archive
  ? // The archive may hold any version, so its tag names none.
    { name, version: "saved", inputs: [resolve(archive)], archive: resolve(archive) }
  : stub;
