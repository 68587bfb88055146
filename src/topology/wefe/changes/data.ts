/** Checks that a federation's data is on volumes, which backups save, and stays there with the vendor's next package. */

import { posix } from "node:path";
import type { Finding } from "../../../config/findings.js";
import { appliedPlan, type Plan } from "../../plan/model/plan.js";
import type { UpdateRule } from "../../rules/rule.js";
import { serviceFinding, settingFinding } from "../plan/findings.js";
import { deployedSides } from "../plan/needs.js";
import { entriesBelow, entryAt, within } from "../plan/package/entries.js";
import { readProperties } from "../plan/package/overlay/properties.js";
import type { PackageFiles } from "../plan/package/types.js";
import type { SideService } from "../plan/sides.js";

/** Reports a service's data directories that are not on a volume, and the package directories that it can write to. */
export function dataFindings(
  files: PackageFiles,
  { catalogue, vendor, part }: Pick<SideService, "catalogue" | "vendor" | "part">,
): Finding[] {
  const { name, mounts, options } = vendor;
  const binds = mounts.filter(({ kind }) => kind === "package");
  const mountOf = (path: string) =>
    mounts
      .filter((one) => within(one.path, path) !== undefined)
      .sort((a, b) => b.path.length - a.path.length)[0];
  const { dataPaths = [], dataProperty } = part === "main" ? catalogue : {};
  const configured = binds
    .flatMap(({ source }) => (dataProperty ? entriesBelow(files, source) : []))
    .filter(({ path }) => path.endsWith(".properties"))
    .flatMap(
      ({ path }) =>
        readProperties(files.text(path) ?? "")
          .get(dataProperty ?? "")
          ?.trim() || [],
    )
    .map((path) => posix.resolve(options.workingDir ?? "/", path));
  const mounted = dataPaths.filter(mountOf);
  const ofImage = vendor.image.includes("bitnami") ? dataPaths.slice(-1) : dataPaths.slice(0, 1);
  const unsaved = [...new Set([...(mounted.length > 0 ? mounted : ofImage), ...configured])].filter(
    (path) => mountOf(path)?.kind !== "data",
  );
  const writable = binds.filter(
    (one) =>
      one.access === "write" &&
      entryAt(files, one.source)?.kind !== "file" &&
      !unsaved.some((path) => mountOf(path) === one),
  );
  return [
    ...unsaved.map((path) =>
      serviceFinding("wefe-data-volume", vendor, "volumes", {
        message: `${name} stores data in ${path}, which no backup would have`,
        found: mountOf(path)
          ? `the package's directory ${mountOf(path)?.source}`
          : "no mount, so replacing the container deletes the data",
        allowed: "a volume, or a directory that is empty in the package",
        remedy: `end its volumes with /data/${name}-${posix.basename(path)}:${path}, and pin the edited package`,
      }),
    ),
    ...writable.map(({ source, path }) =>
      serviceFinding("wefe-directory-writable", vendor, "volumes", {
        message: `${name} can write to the package's directory ${source}, which no backup has`,
        found: `${source}:${path}`,
        remedy:
          "mount it with :ro, or mount a volume where the service stores data. Accept this warning if it writes only logs there",
      }),
    ),
  ];
}

export const dataSaved: UpdateRule = {
  id: "wefe-data-unsaved",
  severity: "error",
  sparesDeployed: true,
  holds:
    "a new package may let a service write to one of its directories only if `accept` lists `wefe-directory-writable`",
  source: "project rule: backups save only volumes",
  check({ settings, plan: { networks }, status }, at) {
    const { unsaved, package: planned } = networks.wefe ?? {};
    const isDeployed = appliedPlan(status)?.networks.wefe?.package.sha256 === planned?.sha256;
    if (!unsaved || isDeployed || settings.accept.includes("wefe-directory-writable")) return [];
    return at(["wefe", "package"], {
      message: "services can write to directories of the package, which no backup would have",
      found: unsaved.join(", "),
      allowed: "read-only mounts, and volumes",
      remedy:
        "mount each with :ro or replace it by a volume, and pin the edited package. If they hold only logs, add wefe-directory-writable to consortium:accept",
    });
  },
};

/** Reports what another package would do to the deployed data. A volume's name follows from its service and source. */
export function packageChanges(deployed: Plan | undefined, planned: Plan): Finding[] {
  const before = deployed?.networks.wefe;
  const after = planned.networks.wefe;
  if (!deployed || !before || !after || before.package.sha256 === after.package.sha256) return [];
  const staying = deployedSides(before)
    .filter((side) => deployedSides(after).some(({ name }) => name === side.name))
    .flatMap(({ services }) => services);
  return deployed.services
    .filter(({ name }) => staying.includes(name))
    .flatMap(({ name, role, image, volumes }) => {
      const next = planned.services.find((one) => one.name === name);
      const left = volumes.filter(
        (old) =>
          !/\/logs?(\/|$)/.test(old.path) &&
          !next?.volumes.some((one) => one.name === old.name && one.path === old.path),
      );
      if (left.length > 0)
        return left.map((old) =>
          settingFinding("wefe-data-moved", "wefe.package", {
            message: `with this package, ${name} would lose its data in ${old.path}`,
            found: next
              ? next.volumes.map((one) => `${one.name}:${one.path}`).join(", ") || "no volume"
              : "no such service",
            allowed: `${old.name}:${old.path}`,
            remedy:
              "copy the service's name and this mount from the deployed package's Compose file, and pin the edited package. To remove a service, use a separate update",
          }),
        );
      if (role !== "wefe-data" || !next || next.image === image) return [];
      return settingFinding("wefe-database-image", "wefe.package", {
        message: `${name} changes from ${image}, and the new version may convert its files irreversibly`,
        found: next.image,
        remedy: "check that the database supports this upgrade, and run npx consortium backup create first",
      });
    });
}
