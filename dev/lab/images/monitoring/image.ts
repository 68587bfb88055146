/** Debian's builds of the monitoring programs, with the user, entrypoint and volumes of the published images. */
import { readFile } from "node:fs/promises";
import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { type CurrentPackage, ensureCurrentPackage } from "../../current-packages.js";
import { baseEntries } from "../base.js";
import { debianParts, parsePackages } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { folderEntries } from "../layer.js";
import { nodeEntries, nodeInputs } from "../node.js";

const inputs = [
  checkoutPath("dev", "lab", "images", "monitoring"),
  checkoutPath("dev/lab/current-packages.ts"),
  ...nodeInputs,
];

/** @param version Debian 14's. The image's labels have the actual one */
function fromDebian(
  name: string,
  version: string,
  from: CurrentPackage,
  volumes: readonly string[],
): LabImage {
  return {
    name,
    version,
    inputs,
    async content(onLine) {
      const folder = await ensureCurrentPackage(from, onLine);
      const [unpacked] = parsePackages(await readFile(`${folder}/DEBIAN/control`, "utf8"));
      const { entries } = await debianParts(["libc6"], onLine);
      return {
        config: {
          env: [searchPath],
          entrypoint: [`/usr/bin/${from}`],
          user: "nobody",
          volumes,
          labels: originLabels(name, version, `Debian ${from} ${unpacked?.version}`),
        },
        layers: [
          await baseEntries({ nobody: 65_534 }),
          entries,
          await folderEntries("/usr", `${folder}/usr`),
        ],
      };
    },
  };
}

export const exporter: LabImage = {
  name: "exporter",
  version: "22",
  inputs,
  content: async (onLine) => ({
    config: { env: [searchPath], command: ["node"], labels: originLabels("node", "22", "Node.js from npm") },
    layers: [await baseEntries({ node: 1000 }), await nodeEntries(onLine)],
  }),
};

export const monitoringImages = [
  exporter,
  fromDebian("node-exporter", "1.11", "prometheus-node-exporter", []),
  fromDebian("prometheus", "3.5", "prometheus", ["/prometheus"]),
  fromDebian("alertmanager", "0.33", "prometheus-alertmanager", ["/alertmanager"]),
] as const;
