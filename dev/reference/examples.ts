/** The examples of docs/reference/configuration.md. Each has the keys that the schema requires around its section. */
import { Document, isCollection, isPair, visit } from "yaml";

type Settings = Readonly<Record<string, unknown>>;

/** A value that must be encrypted. The example shows the command that sets it instead. */
const secret = "SECRET";
const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEexampleEXAMPLEexampleEXAMPLEexampleK";
const fingerprint = "0123456789abcdef".repeat(4);
const date = "2026-12-01T09:30:00Z";
const signer = { command: ["./vault.sh", "transit", "org1"], timeout: "30s" };
const egress = [{ to: "istio-system", ports: [15012] }];
const balancer = { type: "LoadBalancer", sourceRanges: ["10.0.0.0/8"] };
const route = { type: "TLSRoute", host: "gw.example.com", gateway: { name: "front", namespace: "edge" } };
const orderers = { orderer0: "s1", orderer1: "s2", orderer2: "s3" };
const bft = { type: "BFT", orderers: { ...orderers, orderer3: "s4" } };
const members = (name: string, count: number): Settings =>
  Object.fromEntries(
    Array.from({ length: count }, (_, at) => [`${name}${at + 1}`, { server: `s${at + 1}`, id: at + 1 }]),
  );
const kafka = { type: "kafka", zookeeper: members("zookeeper", 3), kafka: members("kafka", 4) };

const server = (more: Settings): Settings => ({
  servers: { s1: { address: "10.0.1.11", hostKey, ...more } },
});
const cluster = (more: Settings): Settings => ({
  cluster: { context: "prod", namespace: "ledger", ...more },
});
const backup = (more: Settings): Settings => ({
  backup: { repository: "s3:https://s3.example.com/backups/prod", password: secret, ...more },
});
const org1 = { domain: "org1.example.com" };
const fabric = (more: Settings): Settings => ({
  fabric: { version: "2.5", organizations: { Org1: org1 }, ...more },
});
const ordering = (more: Settings, version = "2.5"): Settings =>
  fabric({
    version,
    ordering: { type: "etcdraft", organization: { domain: "example.com" }, orderers, ...more },
  });
const organization = (more: Settings): Settings => fabric({ organizations: { Org1: { ...org1, ...more } } });
const channel = (more: Settings): Settings =>
  fabric({ channels: { mychannel: { organizations: ["Org1"], ...more } } });
const chaincode = (more: Settings): Settings =>
  channel({ chaincodes: { basic: { path: "chaincode", ...more } } });
const fisco = (more: Settings): Settings => ({
  fisco: { version: "3.17.1", agencies: { bank: { nodes: { node0: "s1" } } }, ...more },
});
const request = { request: "partners/chain-shop.json", fingerprint };
const path = "vendor/wefe-deploy-v3.8.6.tar";
const wefe = (more: Settings): Settings => ({
  wefe: { package: { path }, union: { server: "u1" }, ...more },
});
const archives = (arch: string): Settings =>
  wefe({ package: { path, images: { [arch]: [{ path: `vendor/allImages-${arch}.tar` }] } } });

/** The sections that a chaincode shares with its `next` definition. */
const definition: Readonly<Record<string, Settings>> = {
  "": { version: "2.0", policy: "OR('Org1MSP.peer')" },
  ".build": { build: { server: "s1", memory: "4GiB" } },
  ".init": { init: { function: "InitLedger" } },
  ".check": { check: { function: "AssetExists", args: ["asset1"] } },
  ".collections[]": { collections: [{ name: "prices", policy: "OR('Org1MSP.member')" }] },
  ".indexes.NAME": { indexes: { byOwner: { fields: ["docType", "owner"] } } },
};

/** Examples by section. A key with `, type: …` applies only below that variant. */
const examples: Readonly<Record<string, Settings>> = {
  "": { tier: "production", data: "keep", inventory: "servers.yaml" },
  "servers.NAME": server({ zone: "a", cpus: 4, memory: "8GiB", disk: "300GiB" }),
  "servers.NAME.docker": server({ docker: { httpProxy: "http://proxy.example.com:3128" } }),
  "servers.NAME.ssh": server({ ssh: { host: "203.0.113.7", port: 2222 } }),
  cluster: cluster({ storageClass: "ssd", nodes: { pool: "ledger" } }),
  "cluster.tolerations[]": cluster({
    tolerations: [{ key: "dedicated", value: "ledger", effect: "NoSchedule" }],
  }),
  "cluster.egress[]": cluster({ restrictEgress: true, egress }),
  "cluster.roles.NAME": cluster({ roles: { orderer: { priorityClass: "ledger-critical" } } }),
  "cluster.roles.NAME.egress[]": cluster({ restrictEgress: true, roles: { peer: { egress } } }),
  "cluster.outside, type: LoadBalancer": cluster({ outside: { ...balancer, roles: ["peer"] } }),
  "cluster.outside.services.NAME": cluster({
    outside: {
      ...balancer,
      services: { "peer0.org1.example.com": { host: "peer0.bank.example", port: 8051 } },
    },
  }),
  "cluster.outside, type: NodePort": cluster({ outside: { type: "NodePort", host: "nodes.example.com" } }),
  "cluster.outside, type: TLSRoute": cluster({ outside: { ...route, port: 8443 } }),
  "cluster.outside.gateway": cluster({ outside: route }),
  ssh: { ssh: { user: "deploy", keyFile: "~/.ssh/prod" } },
  "jumpHosts.NAME": {
    jumpHosts: { bastion: { host: "bastion.example.com", hostKey } },
    ssh: { jump: "bastion" },
  },
  docker: { docker: { httpProxy: "http://proxy.example.com:3128", noProxy: ["harbor.example.com"] } },
  images: { images: { mirror: "harbor.example.com/dockerhub", mirrorCaFile: "certs/ca.pem" } },
  "images.registry": { images: { archives: "archives", registry: { server: "s1" } } },
  "images.credentials": {
    images: { credentials: { address: "harbor.example.com", username: "reader", password: secret } },
  },
  "overrides.NAME": { overrides: { peer: { memory: "8GiB", env: { GOMEMLIMIT: "6GiB" } } } },
  backup: backup({ env: { AWS_ACCESS_KEY_ID: secret, AWS_SECRET_ACCESS_KEY: secret } }),
  "backup.retention": backup({ retention: { daily: 14, monthly: 12 } }),
  "backup.window": backup({ window: { days: ["Sun"], from: "01:00", until: "05:00" } }),
  "backup.prune": backup({ prune: { env: { AWS_ACCESS_KEY_ID: secret, AWS_SECRET_ACCESS_KEY: secret } } }),
  monitoring: { monitoring: { server: "s4", retention: "720h", alertmanagerConfig: secret } },
  thresholds: { thresholds: { diskWarning: 75, diskCritical: 90 } },
  fabric: fabric({}),
  "fabric.ordering, type: kafka": ordering(kafka),
  "fabric.ordering.organization, type: kafka": ordering({
    ...kafka,
    organization: { name: "Ordering", mspId: "OrderingMSP", domain: "example.com" },
  }),
  "fabric.ordering.organization": ordering({
    organization: { name: "Ordering", mspId: "OrderingMSP", domain: "example.com" },
  }),
  "fabric.ordering.organization.signer": ordering({
    organization: { domain: "example.com", signer: { command: ["./vault.sh", "transit", "orderers"] } },
  }),
  "fabric.ordering.zookeeper.NAME": ordering(kafka),
  "fabric.ordering.kafka.NAME": ordering(kafka),
  "fabric.ordering.orderers.NAME": ordering({
    orderers: { ...orderers, orderer2: { server: "s3", dataDirectory: "/mnt/disk2" } },
  }),
  "fabric.ordering.batch": ordering({ batch: { timeout: "1s", maxMessageCount: 500 } }),
  "fabric.ordering, type: etcdraft": ordering({}),
  "fabric.ordering.options, type: etcdraft": ordering({ options: { electionTick: 20 } }),
  "fabric.ordering, type: BFT": ordering(bft, "3.1"),
  "fabric.ordering.options, type: BFT": ordering({ ...bft, options: { requestPoolSize: 200000 } }, "3.1"),
  "fabric.organizations.NAME": organization({
    peers: { peer0: "s1", peer1: "s2" },
    stateDatabase: "couchdb",
  }),
  "fabric.organizations.NAME.peers.NAME": organization({
    peers: { peer0: "s1", peer1: { server: "s2", externalEndpoint: "peer1.bank.example:443" } },
  }),
  "fabric.organizations.NAME.orderers.NAME": organization({
    orderers: { orderer0: { server: "s1", port: 8050 } },
  }),
  "fabric.organizations.NAME.signer": organization({ signer }),
  "fabric.organizations.NAME.users[]": organization({
    users: ["User1", { name: "shop", csr: "requests/shop.csr" }],
  }),
  "fabric.organizations.NAME.fabricCa": organization({ fabricCa: "s2" }),
  "fabric.organizations.NAME.clientCas[]": organization({
    clientCas: [{ certificateFile: "ca/users.pem", crlFile: "ca/users.crl" }],
  }),
  "fabric.partners.NAME": fabric({ partners: { Org2: { bundle: "partners/Org2.json", fingerprint } } }),
  "fabric.certificates": fabric({ certificates: { duration: "2160h", renewBefore: "720h" } }),
  "fabric.revoked[]": fabric({
    revoked: [
      { identity: "User1@org1.example.com", key: `sha256:${fingerprint}`, date, serials: ["5f3a9c"] },
    ],
  }),
  "fabric.intermediateCas.NAME": fabric({
    intermediateCas: { org1: { certificateFile: "ca/org1.pem", key: secret } },
  }),
  "fabric.caRotations.NAME": fabric({ caRotations: { Org1: { generation: 2, phase: "trust", date } } }),
  "fabric.channels.NAME": channel({ policies: { Endorsement: "ANY Endorsement" } }),
  ...Object.fromEntries(
    Object.entries(definition).flatMap(([section, more]) => [
      [`fabric.channels.NAME.chaincodes.NAME${section}`, chaincode(more)],
      [
        `fabric.channels.NAME.chaincodes.NAME.next${section}`,
        chaincode({ sequence: 1, next: { path: "chaincode-2", sequence: 2, ...more } }),
      ],
    ]),
  ),
  fisco: fisco({ nodeConfig: { "txpool.limit": 150000 } }),
  "fisco.releaseArchive": fisco({ releaseArchive: { amd64: "vendor/fisco-bcos-linux-x86_64.tar.gz" } }),
  "fisco.systemConfig": fisco({ systemConfig: { tx_count_limit: 2000 } }),
  "fisco.agencies.NAME": fisco({
    agencies: {
      bank: { nodes: { node0: "s1", node1: "s2" } },
      insurer: { nodes: { node2: "s3", node3: "s4" } },
    },
  }),
  "fisco.agencies.NAME.nodes.NAME": fisco({
    agencies: { bank: { nodes: { node0: "s1", node1: { server: "s2", role: "observer" } } } },
  }),
  "fisco.partners.NAME": fisco({ partners: { shop: request } }),
  "fisco.partners.NAME.nodes.NAME": fisco({
    partners: { shop: { ...request, nodes: { shop0: { role: "sealer" } } } },
  }),
  "fisco.console": fisco({ version: "2.9.1", console: { server: "s1", agency: "bank" } }),
  "fisco.certificates": fisco({ certificates: { validityDays: 1825 } }),
  "fisco.caRotation": fisco({ caRotation: { generation: 2, phase: "trust", date } }),
  "fisco.logs": fisco({ logs: { level: "warning", keep: "720h" } }),
  "fisco.genesis": fisco({ genesis: { maxTransactions: 2000 } }),
  wefe: wefe({ members: { alpha: { server: "m1" }, beta: { server: "m2" } } }),
  "wefe.package": wefe({ package: { path, checksums: "vendor/SHA256SUMS" } }),
  "wefe.package.images": archives("amd64"),
  "wefe.package.images.amd64[]": archives("amd64"),
  "wefe.package.images.arm64[]": archives("arm64"),
  "wefe.union": wefe({ union: { url: "http://203.0.113.5:8086/union-service/" } }),
  "wefe.union.existing": wefe({ union: { server: "u1", existing: { mongodb: "10.0.1.30" } } }),
  "wefe.members.NAME": wefe({ members: { alpha: { server: "m1", tier: "economy", optional: ["serving"] } } }),
  "wefe.members.NAME.existing": wefe({
    members: { alpha: { server: "m1", existing: { mysql: "10.0.1.31" } } },
  }),
  "wefe.partners.NAME": wefe({ partners: { beta: { address: "203.0.113.7" } } }),
};

/** Renders a section's example as Markdown, indented for `config:`. A section without one yields no text. */
export function exampleOf(section: string, variant: string): string {
  const settings = examples[section + variant] ?? examples[section];
  if (settings === undefined) return "";
  const config = Object.entries(settings).map(([key, value]) => [`consortium:${key}`, value]);
  const document = new Document(Object.fromEntries(config), { aliasDuplicateObjects: false });
  const commands: string[] = [];
  visit(document, {
    Pair(_, pair, parents) {
      if (String(pair.value) !== secret) return;
      const keys = [...parents.filter(isPair), pair].map(({ key }) => key);
      commands.push(`# Then run: pulumi config set --secret --path ${keys.join(".")}\n`);
      return visit.REMOVE;
    },
    Collection(_, node, parents) {
      node.flow = parents.filter(isCollection).length > 1 && String(node).length < 70;
    },
  });
  const text = document.toString({ lineWidth: 0 }) + commands.join("");
  return `\`\`\`yaml\n${text.replace(/^(?=.)/gm, "  ")}\`\`\`\n\n`;
}
