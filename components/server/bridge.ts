import * as docker from "@pulumi/docker";
import type * as pulumi from "@pulumi/pulumi";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import { gatewayOf } from "../../src/protocols/formats/ipv4.js";
import { labelKey } from "../../src/runtime/stored-names.js";
import { bridgeResource } from "../../src/topology/changes/summary/workloads.js";
import type { PlannedBridge } from "../../src/topology/plan/model/server.js";
import type { Server } from "./server.js";

/**
 * Creates a Docker bridge network on one server. Its settings are immutable, and Docker cannot remove a network that is
 * in use. When the subnet changes, Pulumi therefore deletes the services and the network, and then recreates them.
 */
export function bridge(
  planned: PlannedBridge,
  network: NetworkIdentity,
  server: Server,
  opts: Pick<pulumi.CustomResourceOptions, "dependsOn">,
): docker.Network {
  return new docker.Network(
    bridgeResource(planned),
    {
      name: planned.name,
      driver: "bridge",
      // Only some Docker versions report a default gateway. An explicit gateway avoids a spurious diff.
      ipamConfigs: [{ subnet: planned.subnet, gateway: gatewayOf(planned.subnet) }],
      options: {
        // A daemon that enables IPv6 by default would add a subnet, which the provider reports as a diff.
        "com.docker.network.enable_ipv6": "false",
        ...(planned.apart ? { "com.docker.network.bridge.enable_icc": "false" } : {}),
      },
      labels: [
        { label: labelKey.network, value: network.id },
        { label: labelKey.stack, value: network.stack },
      ],
    },
    // Ignore `options`, because Docker merges `default-network-opts` from daemon.json into it. The stack never changes it.
    {
      ...opts,
      ...server.withTeardown,
      parent: server,
      provider: server.provider,
      deleteBeforeReplace: true,
      ignoreChanges: ["options"],
    },
  );
}
