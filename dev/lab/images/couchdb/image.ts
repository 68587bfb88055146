import { join } from "node:path";
import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { ensureCondaPackages } from "../../../tools/conda.js";
import { baseEntries } from "../base.js";
import { debianParts } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { type Entry, fileEntry, folderEntries } from "../layer.js";

const folder = checkoutPath("dev", "lab", "images", "couchdb");

/** conda-forge builds by version. Two versions allow testing a real upgrade. */
const builds = { "3.2.2": "h0e767db_3", "3.3.1": "hff322b5_2" } as const;

/** See README.md in this directory. */
export function couchdbImage(version: keyof typeof builds): LabImage {
  return {
    name: "couchdb",
    version,
    inputs: [folder, ...["base.ts", "debian.ts"].map((file) => checkoutPath("dev", "lab", "images", file))],
    async content(onLine) {
      return {
        config: {
          env: [searchPath],
          entrypoint: ["tini", "--", "/docker-entrypoint.sh"],
          command: ["/opt/couchdb/bin/couchdb"],
          volumes: ["/opt/couchdb/data"],
          ports: ["5984/tcp"],
          labels: originLabels("couchdb", version, "conda-forge, Debian's C library"),
        },
        layers: [
          await baseEntries({ couchdb: 5984 }),
          (await debianParts(["libc6", "tini"], onLine)).entries,
          await packageEntries(version, onLine),
          [
            await fileEntry("/docker-entrypoint.sh", `${folder}/docker-entrypoint.sh`),
            await fileEntry("/opt/couchdb/etc/vm.args", `${folder}/vm.args`),
            { kind: "directory", path: "/opt/couchdb/data", owner: 5984 },
          ],
        ],
      };
    },
  };
}

/** Places CouchDB in /opt/couchdb and its libraries in /opt, where its binaries search for them. */
async function packageEntries(
  version: keyof typeof builds,
  onLine: (line: string) => void,
): Promise<Entry[]> {
  const prefix = await ensureCondaPackages(
    `couchdb-${version}`,
    [`couchdb=${version}=${builds[version]}`],
    onLine,
  );
  return (await folderEntries("/opt", join(prefix, "lib"))).filter(({ path }) =>
    /^\/opt\/(couchdb\/|[^/]+\.so)/.test(path),
  );
}
