import { type Mirror, startMirror } from "../../../src/actions/images/testing/mirror.js";
import { cachePath } from "../../../src/cli/checkout.js";
import { resticImage } from "../../../src/topology/backup.js";
import { publishedImage } from "../../../src/topology/fabric/versions.js";

/** Repository and tag, by the name of the lab's image. */
const published = {
  ...Object.fromEntries(
    ["fabric-orderer", "fabric-peer", "couchdb"].map((name) => [name, publishedImage(name, "2.5").image]),
  ),
  restic: resticImage.published.image,
  registry: "library/registry:3.0.0",
  "base-node": "library/node:22-bookworm-slim",
  exporter: "library/node:22-alpine",
  "node-exporter": "prom/node-exporter:v1.9.1",
  prometheus: "prom/prometheus:v3.5.0",
  alertmanager: "prom/alertmanager:v0.28.1",
  mycc: "mycc:1.0",
};

/** Starts a mirror that serves the lab's images under their published names. @param address this machine's, in the lab */
export async function startLabMirror(address: string): Promise<Mirror> {
  const mirror = await startMirror(address);
  for (const [name, image] of Object.entries(published))
    await mirror.publish(image, cachePath("images", `${name}.tar`));
  return mirror;
}
