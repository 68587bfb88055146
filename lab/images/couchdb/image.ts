import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt, run } from "../../../hosts/process.js";
import { source } from "../../../ops/checkout.js";
import { baseEntries } from "../base.js";
import { debianParts } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { type Entry, fileEntry, folderEntries } from "../layer.js";

const folder = source("lab", "images", "couchdb");

/** conda-forge's builds by version. Two, so that a change of the image is a real upgrade. */
const builds = { "3.2.2": "h0e767db_3", "3.3.1": "hff322b5_2" } as const;

/** Contract: README.md in this folder. */
export function couchdbImage(version: keyof typeof builds): LabImage {
  return {
    name: "couchdb",
    version,
    inputs: [folder, ...["base.ts", "debian.ts"].map((file) => source("lab", "images", file))],
    async content(onLine) {
      return {
        config: {
          env: [searchPath],
          entrypoint: ["/docker-entrypoint.sh"],
          command: ["/opt/couchdb/bin/couchdb"],
          volumes: ["/opt/couchdb/data"],
          ports: ["5984/tcp"],
          labels: originLabels("couchdb", version, "conda-forge, Debian's C library"),
        },
        layers: [
          await baseEntries({ couchdb: 5984 }),
          (await debianParts(["libc6"], onLine)).entries,
          await packageEntries(`couchdb=${version}=${builds[version]}`, onLine),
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

/** CouchDB under /opt/couchdb, and its libraries under /opt: its programs look for them one folder up. */
async function packageEntries(specification: string, onLine: (line: string) => void): Promise<Entry[]> {
  if ((await attempt(["micromamba", "--version"])).code !== 0)
    throw new Error("no micromamba, which fetches CouchDB from conda-forge. Install it, then try again");
  const work = await mkdtemp(join(tmpdir(), "consortium-couchdb-"));
  try {
    const prefix = join(work, "prefix");
    const channel = ["--override-channels", "--channel", "conda-forge"];
    await run(["micromamba", "create", "--yes", "--quiet", "--prefix", prefix, ...channel, specification], {
      onLine,
      timeoutSeconds: 600,
    });
    return (await folderEntries("/opt", join(prefix, "lib"))).filter(({ path }) =>
      /^\/opt\/(couchdb\/|[^/]+\.so)/.test(path),
    );
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
