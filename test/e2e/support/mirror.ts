import { docker } from "../../../dev/lab/docker.js";
import defaultImages from "../../../src/config/default-images.json" with { type: "json" };
import { cachePath } from "../../../src/runtime/checkout.js";
import { publishedImage } from "../../../src/topology/fabric/plan/versions.js";
import { type Mirror, startMirror } from "../../support/actions/images/mirror.js";
import { usesPublished } from "./installed-package.js";

/** Repository and tag, by the name of the lab's image. */
const published = {
  ...Object.fromEntries(
    ["fabric-orderer", "fabric-peer", "couchdb"].map((name) => [name, publishedImage(name, "2.5").image]),
  ),
  restic: defaultImages.restic,
  registry: defaultImages.registry,
  "base-node": defaultImages["base-node"],
  exporter: defaultImages.exporter,
  "node-exporter": defaultImages["node-exporter"],
  prometheus: defaultImages.prometheus,
  alertmanager: defaultImages.alertmanager,
  mycc: "mycc:1.0",
};

/** Starts a mirror that serves the lab's images under their published names. @param address this machine's, in the lab */
export async function startLabMirror(address: string): Promise<Mirror> {
  const mirror = await startMirror(address);
  for (const [name, image] of Object.entries(published))
    await mirror.publish(image, await archiveOf(name, image));
  return mirror;
}

/** Returns the lab's archive, or with {@link usesPublished} the image from Docker Hub. The sample chaincode is not published. */
async function archiveOf(name: string, image: string): Promise<string> {
  if (!usesPublished || name === "mycc") return cachePath("images", `${name}.tar`);
  const archive = cachePath(`published-${name}.tar`);
  await docker(["pull", image], { onLine: console.log, timeoutSeconds: 900 });
  await docker(["save", "--output", archive, image], { timeoutSeconds: 900 });
  return archive;
}
