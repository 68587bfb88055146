import { dirname, relative, resolve } from "node:path";
import { hasErrors } from "../../config/findings.js";
import { root } from "../checkout.js";
import type { CliCommand } from "../command.js";
import { readWefePackage } from "./wefe-package-read.js";
import { packageText } from "./wefe-package-text.js";

const details = `
Reads a vendor package offline, without a stack, and lists:

  - the services in the Compose files, with their images, ports and data
  - the Docker networks
  - any unsupported settings, with the file name and line number
  - the checksums to pin in the stack file or in the file that package.checksums references
  - the images in each archive, if you pass --images

The command writes nothing except a checksum cache, so that large files are hashed only once.

Examples:
  ./consortium wefe-package vendor/wefe-deploy-v3.8.6.tar
  ./consortium wefe-package vendor/wefe-deploy --images vendor/x86_64/allImages.tar vendor/aarch64/allImages.tar
  ./consortium wefe-package vendor/wefe-deploy-v3.8.6.tar --json | jq '.services[] | {name, image}'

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
    const report = await readWefePackage(path, images, {
      project: root,
      inStack: (file) => relative(root, resolve(file)),
      inChecksums: (file) => relative(dirname(resolve(path)), resolve(file)),
    });
    const status = report.kind === undefined ? 2 : hasErrors(report.findings) ? 1 : 0;
    return { report, text: packageText(report, paint), status };
  },
};
