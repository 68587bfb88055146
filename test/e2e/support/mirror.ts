import { cachePath } from "../../../src/cli/checkout.js";
import { type Mirror, startMirror } from "../../../src/steps/images/testing/mirror.js";
import { publishedImage } from "../../../src/topology/fabric/versions.js";

/**
 * Starts a mirror that lab hosts can reach. It serves the lab's Fabric images under their published names, and the
 * sample chaincode as `mycc:1.0`.
 * @param hostAddress the address of any lab host. The mirror listens on the gateway of its /24
 */
export async function startLabMirror(hostAddress: string): Promise<Mirror> {
  const mirror = await startMirror(hostAddress.replace(/\d+$/, "1"));
  for (const name of ["fabric-orderer", "fabric-peer"])
    await mirror.publish(publishedImage(name, "2.5").image, cachePath("images", `${name}.tar`));
  await mirror.publish("mycc:1.0", cachePath("images", "mycc.tar"));
  return mirror;
}
