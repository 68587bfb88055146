import { copyFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";
import { ensureCondaPackages } from "../../tools/conda.js";
import { clusterFolder } from "./folder.js";
import { kubectl } from "./kubectl.js";
import { controlPlane } from "./machines.js";
import { runOnMachine } from "./on-machine.js";

/** The Go module that contains the Gateway API CRDs. */
const gatewayApi = {
  module: "sigs.k8s.io/gateway-api@v1.5.1",
  sum: "h1:RqVRIlkhLhUO8wOHKTLnTJA6o/1un4po4/6M1nRzdd0=",
};

/** Starts Traefik as the Gateway `default/front` on port 443 of the control plane, until that machine is powered off. */
export async function startGateway(logProgress: (line: string) => void): Promise<void> {
  const installed = await ensureCondaPackages("traefik", ["traefik=3.7.1"], logProgress);
  // A machine mounts its disk on /var, which hides a checkout there. It has the cluster's directory at /run/cluster.
  const copy = join(clusterFolder, "traefik");
  await rm(copy, { force: true });
  await copyFile(join(installed, "bin", "traefik"), copy);
  const downloaded = await run(["go", "mod", "download", "-json", gatewayApi.module], { cwd: tmpdir() });
  const { Dir, Sum } = JSON.parse(downloaded) as { readonly Dir: string; readonly Sum: string };
  if (Sum !== gatewayApi.sum)
    throw new Error(`${gatewayApi.module} has the checksum ${Sum}, not ${gatewayApi.sum}`);
  await kubectl(["apply", "--server-side", `--filename=${join(Dir, "config", "crd", "standard")}`]);
  await kubectl(["wait", "--for=condition=Established", "crd", "--all", "--timeout=60s"]);
  await kubectl(["apply", `--filename=${checkoutPath("dev", "lab", "kubernetes", "gateway.yaml")}`]);
  const options =
    "--providers.kubernetesgateway --entrypoints.tls.address=:443 --global.checknewversion=false";
  await runOnMachine(
    controlPlane,
    `setsid env -i KUBECONFIG=/run/cluster/kubeconfig /run/cluster/traefik ${options} < /dev/null >> /var/log/traefik.log 2>&1 &`,
  );
  await kubectl(["wait", "--for=condition=Programmed", "gateway/front", "--timeout=120s"]);
}
