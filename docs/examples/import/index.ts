import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { Consortium } from "consortium";

const config = new pulumi.Config();
const server = (address: string, key: string) => ({
  address,
  hostKey: `ssh-ed25519 ${key}`,
  cpus: 4,
  memory: "8GiB",
  disk: "200GiB",
});

const network = await Consortium.create("chain", {
  tier: "economy",
  data: "keep",
  // Backups need the settings in a stack file, and Consortium.fromStackFile.
  backup: "none",
  servers: {
    f1: server("198.51.100.31", "AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampf1A"),
    f2: server("198.51.100.32", "AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampf2A"),
    f3: server("198.51.100.33", "AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampf3A"),
    f4: server("198.51.100.34", "AAAAC3NzaC1lZDI1NTE5AAAAINOTaKEYexampleNOTaKEYexampleNOTaKEYexampf4A"),
  },
  images: {
    // Each as REGISTRY/NAME@sha256:DIGEST.
    references: {
      "fisco-bcos": config.require("nodeImage"),
      "fisco-console": config.require("consoleImage"),
    },
    credentials: {
      address: config.require("registry"),
      username: "reader",
      password: config.requireSecret("registryPassword"),
    },
  },
  fisco: {
    version: "2.9.1",
    agencies: {
      union: { nodes: { node0: "f1", node1: "f2" } },
      bank: { nodes: { node2: "f3", node3: "f4" } },
    },
    console: { server: "f1", agency: "union" },
  },
});

// Create a DNS record for each node endpoint once the whole chain is ready.
const nsupdate = (...lines: string[]) => ["nsupdate -k dns.key <<END", ...lines, "send", "END"].join("\n");
for (const [node, endpoint] of Object.entries(network.outputs.endpoints)) {
  const name = `${node}.chain.example.com.`;
  const address = endpoint.replace(/:\d+$/, "");
  new command.local.Command(
    `${node}-name`,
    {
      create: nsupdate(`update delete ${name} A`, `update add ${name} 300 A ${address}`),
      delete: nsupdate(`update delete ${name} A`),
    },
    { dependsOn: [network] },
  );
}

export const endpoints = network.outputs.endpoints;
export const sdks = network.outputs.sdks;
