/** Debian's builds of the monitoring programs, with the user, entrypoint and volumes of the published images. */
import { checkoutPath } from "../../../../src/cli/checkout.js";
import { baseEntries } from "../base.js";
import { debianParts } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { nodeEntries, nodeInputs } from "../node.js";

const inputs = [checkoutPath("dev", "lab", "images", "monitoring"), ...nodeInputs];

/** @param version Debian 12's. The label `consortium.lab.packages` has the actual one */
function fromDebian(name: string, version: string, from: string, volumes: readonly string[]): LabImage {
  return {
    ...{ name, version, inputs },
    async content(onLine) {
      const { entries, versions } = await debianParts(["libc6"], onLine, [from]);
      return {
        config: {
          ...{ env: [searchPath], entrypoint: [`/usr/bin/${from}`], user: "nobody", volumes },
          labels: originLabels(name, version, `Debian ${from} ${versions.get(from)}`),
        },
        layers: [await baseEntries({ nobody: 65_534 }), entries],
      };
    },
  };
}

const exporter: LabImage = {
  ...{ name: "exporter", version: "22", inputs },
  content: async (onLine) => ({
    config: { env: [searchPath], command: ["node"], labels: originLabels("node", "22", "Node.js from npm") },
    layers: [await baseEntries({ node: 1000 }), await nodeEntries(onLine)],
  }),
};

export const monitoringImages = [
  exporter,
  fromDebian("node-exporter", "1.5", "prometheus-node-exporter", []),
  fromDebian("prometheus", "2.42", "prometheus", ["/prometheus"]),
  fromDebian("alertmanager", "0.25", "prometheus-alertmanager", ["/alertmanager"]),
] as const;
