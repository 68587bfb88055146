import { dirname, relative, resolve } from "node:path";
import { countFindings, hasErrors, renderFindings } from "../../config/findings.js";
import { yamlText } from "../../config/yaml/yaml-writer.js";
import { programFolderOf } from "../../operations/stack/project.js";
import { type Cell, type Paint, plain, table } from "../../operations/text/table.js";
import { sanitize } from "../../runtime/sanitize.js";
import type { VendorPort } from "../../topology/wefe/plan/package/types.js";
import type { CliCommand } from "../command.js";
import { type PackageReport, readWefePackage } from "./wefe-package-read.js";

const details = `
Reads a vendor package offline, without a stack, and lists:

  - the services in the Compose files, with their images, ports, data and host privileges
  - the Docker networks
  - any unsupported settings, with the file name and line number
  - the checksums to pin in the stack file or in the file that package.checksums references, if there is no error
  - the images in each archive, if you pass --images

The command writes nothing except a checksum cache, so that large files are hashed only once.

Examples:
  npx consortium images wefe-package vendor/wefe-deploy-v3.8.6.tar
  npx consortium images wefe-package vendor/wefe-deploy --images vendor/x86_64/allImages.tar vendor/aarch64/allImages.tar
  npx consortium images wefe-package vendor/wefe-deploy-v3.8.6.tar --json | jq '.services[] | {name, image}'

Exit status:
  0  the package has no errors
  1  the package has errors
  2  the package could not be read`;

export const wefePackage: CliCommand<{ readonly images?: readonly string[] }> = {
  name: "wefe-package",
  summary: "Inspect a WeFe vendor package and print its checksums",
  description: "Inspect a WeFe vendor package and print the checksums that pin it.",
  details,
  needs: "nothing",
  configure: (command) =>
    command
      .argument("<path>", "the package as a tar file or an extracted directory")
      .option("--images <file...>", "the package's image archives (docker save)"),
  json: "print the report as JSON {path, kind, sha256, services, networks, archives, findings, pins}",
  async run({ options: { images = [] }, paint }, path: string) {
    const root = programFolderOf(process.cwd());
    const report = await readWefePackage(path, images, {
      project: root,
      inStack: (file) => relative(root, resolve(file)),
      inChecksums: (file) => relative(dirname(resolve(path)), resolve(file)),
    });
    const status = report.kind === undefined ? 2 : hasErrors(report.findings) ? 1 : 0;
    return { report, text: packageText(report, paint), status };
  },
};

/** Formats the package report as text. */
export function packageText(report: PackageReport, paint: Paint = plain): string {
  const { kind, sha256, services, networks, archives, findings, pins } = report;
  const path = sanitize(report.path);
  const blocks = [
    kind === undefined ? [] : [`${path}: ${kind}, sha256 ${sha256}`],
    rows(
      ["SERVICE", "IMAGE", ...(archives.length === 0 ? [] : ["ARCHIVES"]), "PORTS", "DATA"],
      services.map((service) => serviceCells(service, archives)),
      paint,
    ),
    rows(
      ["SERVICE", "HOST PRIVILEGE", "VALUE"],
      services.flatMap(({ name, privileges }) => Object.entries(privileges).map((one) => [name, ...one])),
      paint,
    ),
    rows(
      ["NETWORK", "SUBNET", "FILE"],
      networks
        .filter(({ owner }) => owner === "package")
        .map(({ name, subnet, place }) => [name, subnet ?? "-", `${place.file}:${place.line}`]),
      paint,
    ),
    rows(
      ["ARCHIVE", "ARCH", "IMAGES"],
      archives.flatMap(({ path: file, images }) =>
        Object.entries(images).map(([arch, names]) => [file, arch, String(names.length)]),
      ),
      paint,
    ),
    findings.length === 0 ? [] : [renderFindings(findings).trimEnd()],
    pinLines(pins),
    [`${path}: ${findings.length === 0 ? "no findings" : countFindings(findings)}`],
  ];
  return `${blocks
    .filter((block) => block.length > 0)
    .map((block) => block.join("\n"))
    .join("\n\n")}\n`;
}

function rows(head: readonly string[], lines: readonly (readonly Cell[])[], paint: Paint): string[] {
  return lines.length === 0 ? [] : table([head, ...lines], { paint });
}

function serviceCells(
  { name, folder, image, archives: holding, ports, data }: PackageReport["services"][number],
  archives: PackageReport["archives"],
): Cell[] {
  return [
    folder === name ? name : `${name} (in ${folder === "" ? "the top-level file" : folder})`,
    image,
    ...(archives.length === 0 ? [] : [holding.length === 0 ? "none" : holding.join(", ")]),
    ports.length === 0 ? "-" : ports.map(portText).join(", "),
    data.length === 0 ? "-" : data.map((mount) => mount.path).join(", "),
  ];
}

/** Formats a port in Compose short syntax. */
function portText({ address, published, target }: VendorPort): string {
  const mapped = published === target ? String(published) : `${published}:${target}`;
  return address === undefined ? mapped : `${address}:${published}:${target}`;
}

function pinLines({ package: pinned, checksums }: PackageReport["pins"]): string[] {
  if (pinned === undefined) return [];
  return [
    "After reviewing the package, pin it in the stack file:",
    "",
    yamlText({ "consortium:wefe": { package: pinned } }).trimEnd(),
    "",
    "Alternatively, omit `sha256`, save these lines in a file next to the package, and set package.checksums to that file:",
    "",
    ...checksums,
  ];
}
