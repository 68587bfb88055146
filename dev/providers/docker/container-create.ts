import type { Fields } from "../rpc/fields.js";
import type { Operation } from "../rpc/kind.js";
import { containerSpec } from "./container-spec.js";
import { DockerError, type Engine, query } from "./engine.js";
import { pullImage } from "./image.js";
import type { RegistryLogins } from "./registry.js";
import { uploadsTar } from "./uploads.js";

/** Creates a container and returns its id. Pulls the image if necessary. @throws Error if the name is in use */
export async function createNamed(
  engine: Engine,
  registry: RegistryLogins,
  operation: Operation,
  inputs: Fields,
  name: string,
): Promise<string> {
  operation.signal.throwIfAborted();
  if (inputs.texts("command")?.includes("")) throw new Error("values for command may not be empty");
  // Do not cancel this request: Docker would still create the container, and its id would be lost.
  const call = {
    what: `create container ${name}`,
    method: "POST" as const,
    path: `/containers/create${query({ name, platform: inputs.text("platform") })}`,
    body: containerSpec(inputs),
  };
  try {
    return (await engine.json<{ Id: string }>(call)).body.Id;
  } catch (error) {
    if (!(error instanceof DockerError)) throw error;
    const image = inputs.requiredText("image");
    if (error.status !== 404 || image.startsWith("sha256:")) throw error;
    await pullImage(engine, registry, operation, image, inputs.text("platform"));
    return (await engine.json<{ Id: string }>(call)).body.Id;
  }
}

/** Uploads files into a created container and connects it to its networks. */
export async function prepareContainer(
  engine: Engine,
  operation: Operation,
  inputs: Fields,
  id: string,
  name: string,
): Promise<void> {
  const { signal } = operation;
  const uploads = inputs.objects("uploads");
  if (uploads.length > 0)
    await engine.json({
      what: `upload ${uploads.length} files into container ${name}`,
      method: "PUT",
      path: `/containers/${id}/archive?path=/`,
      body: await uploadsTar(uploads),
      signal,
    });
  const networks = inputs.objects("networksAdvanced");
  if (networks.length > 0)
    await engine.json({
      what: `disconnect container ${name} from the default network`,
      method: "POST",
      path: "/networks/bridge/disconnect",
      body: { Container: id, Force: false },
      allowed: [403, 404, 500],
      signal,
    });
  for (const network of networks)
    await engine.json({
      what: `connect container ${name} to network ${network.requiredText("name")}`,
      method: "POST",
      path: `/networks/${encodeURIComponent(network.requiredText("name"))}/connect`,
      body: { Container: id, EndpointConfig: endpoint(network) },
      signal,
    });
}

function endpoint(network: Fields): object {
  const driverOpts = network.texts("driverOpts");
  return {
    Aliases: network.texts("aliases"),
    IPAMConfig: {
      IPv4Address: network.text("ipv4Address"),
      IPv6Address: network.text("ipv6Address"),
      LinkLocalIPs: network.texts("linkLocalIps"),
    },
    MacAddress: network.text("macAddress"),
    GwPriority: network.number("gwPriority"),
    DriverOpts: driverOpts && Object.fromEntries(driverOpts.map((pair) => pair.split(/=(.*)/s).slice(0, 2))),
  };
}
