import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { debianParts } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { type Entry, fileEntry } from "../layer.js";

const folder = checkoutPath("dev", "lab", "images", "mariadb");
/** As in the official image. */
const mysqlUser = 999;

/** See README.md in this directory. */
export const mariadb: LabImage = {
  name: "mariadb",
  // Debian 12's version. The label `consortium.lab.packages` has the actual one.
  version: "10.11",
  inputs: [folder, ...["base.ts", "debian.ts"].map((file) => checkoutPath("dev", "lab", "images", file))],
  async content(onLine) {
    const { entries, versions } = await debianParts(
      ["mariadb-server-core", "mariadb-client-core"],
      onLine,
      // Only for mariadb-admin; the rest of the package is Perl.
      ["mariadb-client"],
    );
    return {
      config: {
        env: [searchPath],
        entrypoint: ["docker-entrypoint.sh"],
        command: ["mariadbd"],
        volumes: ["/var/lib/mysql"],
        ports: ["3306/tcp"],
        labels: originLabels(
          "mariadb",
          "10.11",
          `Debian mariadb-server-core ${versions.get("mariadb-server-core")}`,
        ),
      },
      layers: [
        await baseEntries({ mysql: mysqlUser }),
        entries.filter(isUsed),
        [
          await fileEntry("/usr/local/bin/docker-entrypoint.sh", `${folder}/docker-entrypoint.sh`),
          await fileEntry("/etc/mysql/mariadb.cnf", `${folder}/mariadb.cnf`),
          ...["mysql", "mysqladmin", "mysqld"].map(
            (name): Entry => ({ kind: "link", path: `/usr/local/bin/${name}`, target: programs[name] ?? "" }),
          ),
          { kind: "link", path: "/etc/mysql/my.cnf", target: "mariadb.cnf" },
          { kind: "directory", path: "/etc/mysql/conf.d" },
          { kind: "directory", path: "/docker-entrypoint-initdb.d" },
          { kind: "directory", path: "/run/mysqld", owner: mysqlUser },
          { kind: "directory", path: "/var/lib/mysql", owner: mysqlUser },
        ],
      ],
    };
  },
};

/** Legacy MySQL command names that scripts and health checks use. */
const programs: Readonly<Record<string, string>> = {
  mysql: "/usr/bin/mariadb",
  mysqladmin: "/usr/bin/mariadb-admin",
  mysqld: "/usr/sbin/mariadbd",
};

/** Keeps only the required binaries from /usr/bin, and drops Debian's configuration. */
function isUsed({ path }: Entry): boolean {
  if (path.startsWith("/etc/mysql")) return false;
  if (!path.startsWith("/usr/bin/")) return true;
  return /^\/usr\/bin\/(mariadb|mariadb-admin|mariadb-install-db|my_print_defaults|resolveip)$/.test(path);
}
