import { join } from "node:path";
import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { debianParts } from "../debian.js";
import { fabricBase } from "../fabric.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { fileEntry } from "../layer.js";

/**
 * Fabric CA's server with dash and BusyBox. Like the published image, it runs as root, and has no entrypoint and no volume.
 * @param programs a directory with `fabric-ca-server`
 */
export function fabricCaImage(programs: string): LabImage {
  const server = join(programs, "fabric-ca-server");
  return {
    name: "fabric-ca",
    version: "1.5",
    inputs: [checkoutPath("dev", "lab", "images", "fabric-ca"), server],
    async content(onLine) {
      return {
        config: {
          env: [searchPath, "FABRIC_CA_HOME=/etc/hyperledger/fabric-ca-server"],
          command: ["fabric-ca-server", "start", "-b", "admin:adminpw"],
          ports: ["7054/tcp"],
          labels: originLabels("fabric-ca", "1.5", "the given program, Debian's C library"),
        },
        layers: [
          await fabricBase(),
          (await debianParts(["libc6"], onLine)).entries,
          [await fileEntry("/usr/local/bin/fabric-ca-server", server)],
        ],
      };
    },
  };
}
