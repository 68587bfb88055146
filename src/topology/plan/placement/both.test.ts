import { join } from "node:path";
import { expect, test } from "vitest";
import { loadStack, readStackFile } from "../../../config/load.js";
import { operationsClient } from "../../../runtime/kubernetes/operations-port.js";
import { checkStack } from "../../rules/check.js";
import type { Plan } from "../model/plan.js";

const root = join(import.meta.dirname, "../../../..");

/** Validates a stack file as written, and with a cluster in place of its servers and registry. */
function onBoth(file: string) {
  const { stack, raw, directory } = readStackFile(join(root, file));
  const { servers, inventory, ...rest } = raw;
  const { registry: _, ...images } = raw.images as Record<string, unknown>;
  const checked = (written: Record<string, unknown>) => checkStack(loadStack(written, { stack, directory }));
  return {
    servers: checked({
      ...raw,
      ...(inventory ? { inventory: `${root}/test/snapshots/inventories/${stack}.yaml` } : {}),
    }),
    cluster: checked({ ...rest, images, cluster: { context: "any", namespace: "ledger" } }),
  };
}

/** Lines of server.properties and zoo.cfg that depend on placement. */
const placementProperties =
  /^(listeners|broker\.rack|secureClientPort\w*|quorumListenOnAllIPs|server\.\d+)=.*\n/gm;

/** Returns the placement-independent part of a plan. Addresses become node names; chaincode packages are omitted. */
function networkOf({ services, quorums, networks }: Plan): unknown {
  const nodeAt = (host: string, port: number) =>
    services.find(({ name, ports }) =>
      ports.some((one) => one.port === port && [name, one.address].includes(host)),
    )?.name ?? `nobody at ${host}`;
  const network = {
    networks,
    quorums: quorums.map(({ members, ...quorum }) => ({
      ...quorum,
      members: members.map(({ name }) => name),
    })),
    services: services
      .filter(({ role }) => role !== "registry" && role !== "exporter")
      .map(({ name, role, owner, belongsTo, after, image, command, volumes, files, limits }) => ({
        name,
        role,
        owner,
        belongsTo,
        after,
        image,
        command,
        volumes,
        // On a server, the operations port listens on loopback and needs no client certificate.
        files: files.filter(({ path }) => path !== operationsClient.path),
        // A pod requests half of the CPUs.
        limits: { ...limits, cpus: undefined },
      })),
  };
  return JSON.parse(JSON.stringify(network), (key, value) => {
    if (["packageId", "package", "dnsNames", "ipAddresses"].includes(key)) return undefined;
    if (key === "text") return value.replaceAll(placementProperties, "");
    return value?.host ? nodeAt(value.host, value.port) : value;
  });
}

test.each([
  "Pulumi.dev.yaml",
  "examples/Pulumi.kafka.yaml",
  "Pulumi.prod.yaml",
  "test/snapshots/stacks/bft.yaml",
  "test/snapshots/stacks/lab13.yaml",
  "test/snapshots/stacks/raft-orgs.yaml",
])("%s produces the same network on servers and on a cluster", (file) => {
  const { servers, cluster } = onBoth(file);
  if (!servers.valid || !cluster.valid) throw new Error(JSON.stringify([servers.findings, cluster.findings]));
  expect(networkOf(cluster.valid.plan)).toEqual(networkOf(servers.valid.plan));
  expect(new Set(JSON.stringify(cluster.valid.plan.services).match(/\d+\.\d+\.\d+\.\d+/g))).toEqual(
    new Set(["0.0.0.0", "127.0.0.1", "127.255.0.1"]),
  );
});

test.each([
  ["examples/Pulumi.fisco4.yaml", ["fisco"]],
  ["examples/Pulumi.wefe-prod.yaml", ["fisco", "wefe"]],
])("%s is rejected on a cluster, with one error for each network that requires servers", (file, paths) => {
  const errors = onBoth(file).cluster.findings.filter(({ severity }) => severity === "error");
  expect(errors.map(({ path, rule }) => [path, rule])).toEqual(paths.map((path) => [path, "servers-only"]));
});
