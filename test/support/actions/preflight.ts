import type { ConnectionFacts, Facts } from "../../../src/actions/preflight/facts.js";
import type { PreflightSpec } from "../../../src/actions/specs.js";

/** Test fixtures: the spec of a server for one broker, and facts that pass every check. */

export const spec: PreflightSpec = {
  stack: "prod",
  network: "3f9a",
  server: {
    name: "k1",
    address: "10.0.1.21",
    ssh: { host: "10.0.1.21", port: 22, user: "root", hostKey: "ssh-ed25519 AAAA" },
  },
  arch: "amd64",
  cpus: 4,
  memoryMiB: 16_384,
  diskMiB: 307_200,
  needs: { cpus: 2, memoryMiB: 6144, diskMiB: 204_800 },
  rows: ["production/kafka"],
  limits: [{ name: "nofile", requests: [{ role: "kafka", value: 100_000 }] }],
  services: [
    {
      name: "kafka1",
      container: "prod-kafka1",
      ports: [{ name: "client", address: "10.0.1.21", port: 9092 }],
      volumes: [{ name: "prod-kafka1-data", frozen: { "broker.id": "1" } }],
    },
  ],
  planned: "0123456789abcdef",
  dials: [{ name: "zk1", address: "10.0.1.11", ports: [{ port: 2181 }] }],
  engine: { minimum: "20.10", reason: "Fabric 2.5, chaincode as a service" },
};

export const facts: Facts = {
  user: "root",
  root: true,
  highestLimits: { nofile: "1048576" },
  groups: ["root"],
  os: "debian 12",
  arch: "x86_64",
  cpus: 4,
  memoryMiB: 15_900,
  features: [],
  disk: { totalMiB: 300_000, freeMiB: 250_000, path: "/var/lib/docker" },
  kernel: "Linux",
  missing: [],
  engineState: "running",
  running: "20.10.24+dfsg1",
  listeners: [{ address: "*", port: 22, process: "sshd" }],
  containers: [],
  volumes: [],
  networks: [],
  published: [],
  routes: [],
  sshd: { allowtcpforwarding: "yes", allowstreamlocalforwarding: "yes" },
  reachability: { "zk1:2181": "open" },
};

export const link: ConnectionFacts = { clock: { aheadSeconds: 0.01, uncertainSeconds: 0.02 } };
