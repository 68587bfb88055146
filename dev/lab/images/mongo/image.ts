import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { cachePath, checkoutPath } from "../../../../src/runtime/checkout.js";
import { ensureCondaPackages } from "../../../tools/conda.js";
import { runInDebian } from "../../host-image.js";
import { baseEntries } from "../base.js";
import { debianFolder, debianParts } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { type Entry, fileEntry } from "../layer.js";

const folder = checkoutPath("dev", "lab", "images", "mongo");
const version = "5.0.3";
/** As in the official image. */
const mongodbUser = 999;

/** See README.md in this directory. */
export const mongo: LabImage = {
  name: "mongo",
  version,
  inputs: [folder, ...["base.ts", "debian.ts"].map((file) => checkoutPath("dev", "lab", "images", file))],
  async content(onLine) {
    const volumes = ["/data/db", "/data/configdb"];
    return {
      config: {
        // The credentials in the fixture's application.properties. Its Compose file sets none.
        env: [searchPath, "MONGO_INITDB_ROOT_USERNAME=wefe", "MONGO_INITDB_ROOT_PASSWORD=wefepass"],
        entrypoint: ["fixture-entrypoint.sh"],
        command: ["mongod"],
        volumes,
        ports: ["27017/tcp"],
        labels: originLabels("mongo", version, "conda-forge, Debian's C library"),
      },
      layers: [
        await baseEntries({ mongodb: mongodbUser }, ["nc"]),
        (await debianParts(["libc6"], onLine)).entries,
        await packageEntries(onLine),
        [
          await fileEntry("/usr/local/bin/docker-entrypoint.sh", `${folder}/docker-entrypoint.sh`),
          await fileEntry("/usr/local/bin/fixture-entrypoint.sh", `${folder}/fixture-entrypoint.sh`),
          ...volumes.map((path): Entry => ({ kind: "directory", path, owner: mongodbUser })),
        ],
      ],
    };
  },
};

/** Returns the server, the shell and the libraries that they load from `../lib`, stripped and placed in /usr/local. */
async function packageEntries(onLine: (line: string) => void): Promise<Entry[]> {
  const prefix = await ensureCondaPackages("mongodb", [`mongodb=${version}=h99ea432_2`], onLine);
  const programs = ["bin/mongod", "bin/mongo"];
  const loaded = await runInDebian(["ldd", ...programs], { cwd: prefix });
  const libraries = [...loaded.matchAll(/(\S+) => .*\/bin\/\.\.\/lib\//g)].map(([, name]) => `lib/${name}`);
  const binutils = await debianFolder(["binutils-x86-64-linux-gnu", "libbinutils"], onLine);
  const strip = [
    "env",
    `LD_LIBRARY_PATH=${binutils}/usr/lib/x86_64-linux-gnu`,
    `${binutils}/usr/bin/x86_64-linux-gnu-strip`,
  ] as const;
  const entries: Entry[] = [];
  for (const file of new Set([...programs, ...libraries])) {
    const stripped = cachePath("images", "parts", "mongodb", file);
    await mkdir(dirname(stripped), { recursive: true });
    await runInDebian([...strip, "-o", stripped, file], { cwd: prefix });
    entries.push(await fileEntry(`/usr/local/${file}`, stripped));
  }
  return entries;
}
