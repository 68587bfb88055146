import { cachePath, checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { fileEntry } from "../layer.js";

const folder = checkoutPath("dev", "lab", "images", "registry");

/** See README.md in this directory. */
export const registry: LabImage = {
  name: "registry",
  version: "3.1.5",
  inputs: [folder, checkoutPath("dev", "tools", "registry"), checkoutPath("dev", "lab", "images", "base.ts")],
  async content() {
    return {
      config: {
        env: [searchPath, "OTEL_TRACES_EXPORTER=none"],
        entrypoint: ["registry"],
        command: ["serve", "/etc/distribution/config.yml"],
        volumes: ["/var/lib/registry"],
        ports: ["5000/tcp"],
        labels: originLabels("registry", "3.1.5", "Go module github.com/distribution/distribution/v3"),
      },
      layers: [
        await baseEntries(),
        [
          await fileEntry("/bin/registry", cachePath("tools", "bin", "registry")),
          await fileEntry("/etc/distribution/config.yml", `${folder}/config.yml`),
          { kind: "directory", path: "/var/lib/registry" },
        ],
      ],
    };
  },
};
