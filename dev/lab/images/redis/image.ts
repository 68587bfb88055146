import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { debianParts } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { fileEntry } from "../layer.js";

const folder = checkoutPath("dev", "lab", "images", "redis");

/** See README.md in this directory. */
export const redis: LabImage = {
  name: "redis",
  // Debian 12's version. The label `consortium.lab.packages` has the actual one.
  version: "7.0",
  inputs: [folder, ...["base.ts", "debian.ts"].map((file) => checkoutPath("dev", "lab", "images", file))],
  async content(onLine) {
    const { entries, versions } = await debianParts(["redis-tools"], onLine);
    return {
      config: {
        env: [searchPath],
        entrypoint: ["docker-entrypoint.sh"],
        command: ["redis-server"],
        workingDir: "/data",
        volumes: ["/data"],
        ports: ["6379/tcp"],
        labels: originLabels("redis", "7.0", `Debian redis-tools ${versions.get("redis-tools")}`),
      },
      layers: [
        await baseEntries({ redis: 999 }),
        entries,
        [
          await fileEntry("/usr/local/bin/docker-entrypoint.sh", `${folder}/docker-entrypoint.sh`),
          // As in Debian's redis-server package, the checker and the server are the same binary.
          { kind: "link", path: "/usr/local/bin/redis-server", target: "/usr/bin/redis-check-rdb" },
          { kind: "directory", path: "/data", owner: 999 },
        ],
      ],
    };
  },
};
