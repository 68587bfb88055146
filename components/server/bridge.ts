import * as docker from "@pulumi/docker";
import type * as pulumi from "@pulumi/pulumi";
import { gatewayOf } from "../../topology/ipv4.js";
import type { PlannedBridge } from "../../topology/model/server.js";
import type { StoredResource } from "../../topology/model/stored-resource.js";
import type { NetworkIdentity } from "../network-identity.js";
import type { Server } from "./server.js";

const resourceName = ({ name, server }: PlannedBridge) => `${name}-on-${server}`;

/** Whether the state has this Docker network with another subnet. */
export function changesSubnet(planned: PlannedBridge, state: readonly StoredResource[]): boolean {
  const stored = state.find(({ name }) => name === resourceName(planned));
  return stored !== undefined && !JSON.stringify(stored.outputs).includes(`"${planned.subnet}"`);
}

/**
 * A Docker bridge network on one server. None of its settings can change in place, and Docker does not remove a network
 * that has containers. So when its subnet changes, the engine removes its services first, then the network, and creates
 * all again.
 */
export function bridge(
  planned: PlannedBridge,
  network: NetworkIdentity,
  server: Server,
  opts: Pick<pulumi.CustomResourceOptions, "dependsOn">,
): docker.Network {
  return new docker.Network(
    resourceName(planned),
    {
      name: planned.name,
      driver: "bridge",
      // Only some versions of Docker report a gateway that was not set. An explicit gateway never looks like a change.
      ipamConfigs: [{ subnet: planned.subnet, gateway: gatewayOf(planned.subnet) }],
      options: {
        // A daemon that enables IPv6 by default would add a subnet, which the provider takes for a change.
        "com.docker.network.enable_ipv6": "false",
        ...(planned.apart ? { "com.docker.network.bridge.enable_icc": "false" } : {}),
      },
      labels: [
        { label: "consortium.network", value: network.id },
        { label: "consortium.stack", value: network.stack },
      ],
    },
    // Docker merges `default-network-opts` of daemon.json into the options. Ours never change for a given name.
    {
      ...opts,
      parent: server,
      provider: server.provider,
      deleteBeforeReplace: true,
      ignoreChanges: ["options"],
    },
  );
}
