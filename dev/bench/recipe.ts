/**
 * Exports the containers of a deployed stack to a directory, from which other tools create the same containers:
 *
 *     hosts, known_hosts                         one name and address per line; their pinned keys
 *     inventory.json                             the same hosts for Ansible, with roles and containers
 *     <host>/<role>/<container>/create.args      arguments of `docker create`, each ended by a NUL
 *     <host>/<role>/<container>/files.tar        configuration and keys, with their modes
 *     <host>/<role>/<container>/network.args     arguments of `docker network create`, if it uses a Docker network
 *     <host>/<role>/<container>/recipe.sha256    checksum of create.args and files, to recognise an existing container
 *     admin/                                     files for channel operations
 */

import { chmod, copyFile, mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pack } from "tar-stream";
import { z } from "zod";
import type { Operations } from "../../src/actions/fabric/specs.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { cachePath } from "../../src/runtime/checkout.js";
import type { StateExport } from "../../src/state/export.js";
import { revealSecrets } from "../../src/state/resources.js";
import { chaincodePackage } from "../../src/topology/fabric/plan/chaincode/package.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import type { Inventory } from "../lab/inventory.js";
import { knownHostsFile } from "../lab/lab.js";
import { writeRaft } from "./recipe-raft.js";

const pairs = z.array(z.object({ label: z.string(), value: z.string() }));
const upload = z.object({
  file: z.string(),
  permissions: z.string(),
  content: z.string().optional(),
  contentBase64: z.string().optional(),
});
/** A container's inputs in the Pulumi state. */
const containerInputs = z.object({
  name: z.string(),
  image: z.string(),
  user: z.string().optional(),
  entrypoints: z.array(z.string()).optional(),
  command: z.array(z.string()).default([]),
  networkMode: z.string(),
  networksAdvanced: z.array(z.object({ name: z.string(), aliases: z.array(z.string()) })).default([]),
  ports: z.array(z.object({ internal: z.number(), external: z.number(), ip: z.string() })).default([]),
  capabilities: z
    .object({ adds: z.array(z.string()).default([]), drops: z.array(z.string()).default([]) })
    .default({ adds: [], drops: [] }),
  securityOpts: z.array(z.string()).default([]),
  restart: z.string(),
  envs: z.array(z.string()),
  hosts: z.array(z.object({ host: z.string(), ip: z.string() })).default([]),
  volumes: z.array(z.object({ volumeName: z.string(), containerPath: z.string() })).default([]),
  uploads: z.array(upload).default([]),
  memory: z.number(),
  memorySwap: z.number(),
  cpuShares: z.number(),
  logDriver: z.string(),
  logOpts: z.record(z.string(), z.string()),
  ulimits: z.array(z.object({ name: z.string(), soft: z.number(), hard: z.number() })),
  stopTimeout: z.number(),
  labels: pairs,
});
type ContainerInputs = z.infer<typeof containerInputs>;

/** A Docker network's inputs in the Pulumi state. */
const networkInputs = z.object({
  name: z.string(),
  ipamConfigs: z.array(z.object({ subnet: z.string() })),
});

/** The inputs of a recipe. */
export interface Sources {
  readonly stack: { pulumiUnlogged(...args: string[]): Promise<{ readonly stdout: string }> };
  readonly plan: Plan;
  readonly inventory: Inventory;
}

/** Starts a recipe with the hosts and their keys, which is all that the FISCO BCOS script needs. */
export async function writeHosts(folder: string, inventory: Inventory): Promise<void> {
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const hosts = Object.entries(inventory);
  await writeFile(join(folder, "hosts"), hosts.map(([name, { address }]) => `${name} ${address}\n`).join(""));
  const routes = hosts.map(
    ([, { address, ssh }]) =>
      `Host ${address}\n  HostName ${"host" in ssh ? ssh.host : address}\n  Port ${ssh.port}\n  HostKeyAlias ${address}\n`,
  );
  await writeFile(join(folder, "ssh_config"), routes.join(""));
  await copyFile(knownHostsFile, join(folder, "known_hosts"));
}

/** Writes the recipe of a Fabric stack that is up. */
export async function writeRecipe(folder: string, { stack, plan, inventory }: Sources): Promise<void> {
  await writeHosts(folder, inventory);
  await copyFile(cachePath("tools", "bin", "configtxgen"), join(folder, "configtxgen"));
  await chmod(join(folder, "configtxgen"), 0o755);

  const exported = JSON.parse(
    (await stack.pulumiUnlogged("stack", "export", "--show-secrets")).stdout,
  ) as StateExport;
  const resources = exported.deployment?.resources ?? [];
  const subnets = new Map(
    resources
      .filter(({ type }) => type === "docker:index/network:Network")
      .map(({ inputs }) => networkInputs.parse(revealSecrets(inputs)))
      .map(({ name, ipamConfigs }) => [
        name,
        ipamConfigs.map(({ subnet }) => `--subnet=${subnet}\n`).join(""),
      ]),
  );
  const created: RecipeContainer[] = [];
  for (const { type, inputs } of resources) {
    if (type !== "docker:index/container:Container") continue;
    const container = containerInputs.parse(revealSecrets(inputs));
    const service = plan.services.find((one) => one.container === container.name);
    if (!service) throw new Error(`${container.name} is in the state and not in the plan`);
    const own = join(folder, service.server, service.role, container.name);
    await mkdir(own, { recursive: true });
    const words = `${createArguments(container).join("\0")}\0`;
    await writeFile(join(own, "create.args"), words);
    for (const { name } of container.networksAdvanced)
      await writeFile(join(own, "network.args"), `${subnets.get(name) ?? ""}${name}\n`);
    if (container.uploads.length > 0) await writeFile(join(own, "files.tar"), await tarOf(container.uploads));
    const checksum = sha256(JSON.stringify([words, container.uploads]));
    await writeFile(join(own, "recipe.sha256"), `${checksum}\n`);
    created.push({ host: service.server, role: service.role, name: container.name, checksum });
  }
  const forAnsible = ansibleInventory(inventory, created);
  await writeFile(join(folder, "inventory.json"), `${JSON.stringify(forAnsible, undefined, 2)}\n`);
  await writeAdmin(join(folder, "admin"), stack, plan);
  if (plan.networks.fabric?.ordering.consensus.type === "etcdraft") await writeRaft(folder, resources, plan);
}

/** A container of the recipe. */
export interface RecipeContainer {
  readonly host: string;
  readonly role: string;
  readonly name: string;
  readonly checksum: string;
}

/** Builds Ansible's inventory, with one group per role. Each host's `containers` maps roles to `<name> <checksum>`. */
export function ansibleInventory(
  servers: Readonly<Record<string, { readonly address: string }>>,
  containers: readonly RecipeContainer[],
): object {
  const rolesOn = (host: string) =>
    new Set(containers.filter((one) => one.host === host).map(({ role }) => role));
  const hosts = Object.entries(servers).map(([host, { address }]) => {
    const desired = [...rolesOn(host)].map((role) => [
      role,
      containers
        .filter((one) => one.host === host && one.role === role)
        .map(({ name, checksum }) => `${name} ${checksum}`),
    ]);
    return [host, { ansible_host: address, ansible_user: "root", containers: Object.fromEntries(desired) }];
  });
  const groups = [...new Set(containers.map(({ role }) => role))].map((role) => [
    role,
    {
      hosts: Object.fromEntries(containers.filter((one) => one.role === role).map(({ host }) => [host, {}])),
    },
  ]);
  return { all: { hosts: Object.fromEntries(hosts), children: Object.fromEntries(groups) } };
}

/** Returns a container's `docker create` arguments. */
export function createArguments(container: ContainerInputs): string[] {
  const [entrypoint, ...entrypointArguments] = container.entrypoints ?? [];
  return [
    `--name=${container.name}`,
    ...(container.networksAdvanced.length === 0 ? [`--network=${container.networkMode}`] : []),
    ...container.networksAdvanced.flatMap(({ name, aliases }) => [
      `--network=${name}`,
      ...aliases.map((alias) => `--network-alias=${alias}`),
    ]),
    ...container.ports.map(({ ip, external, internal }) => `--publish=${ip}:${external}:${internal}`),
    ...container.capabilities.adds.map((name) => `--cap-add=${name}`),
    ...container.capabilities.drops.map((name) => `--cap-drop=${name}`),
    ...container.securityOpts.map((option) => `--security-opt=${option}`),
    `--restart=${container.restart}`,
    ...container.envs.map((env) => `--env=${env}`),
    ...container.hosts.map(({ host, ip }) => `--add-host=${host}:${ip}`),
    ...container.volumes.map(({ volumeName, containerPath }) => `--volume=${volumeName}:${containerPath}`),
    `--memory=${container.memory}m`,
    `--memory-swap=${container.memorySwap}m`,
    `--cpu-shares=${container.cpuShares}`,
    `--log-driver=${container.logDriver}`,
    ...Object.entries(container.logOpts).map(([key, value]) => `--log-opt=${key}=${value}`),
    ...container.ulimits.map(({ name, soft, hard }) => `--ulimit=${name}=${soft}:${hard}`),
    `--stop-timeout=${container.stopTimeout}`,
    ...container.labels.map(({ label, value }) => `--label=${label}=${value}`),
    ...(container.user === undefined ? [] : [`--user=${container.user}`]),
    ...(entrypoint === undefined ? [] : [`--entrypoint=${entrypoint}`]),
    container.image,
    ...entrypointArguments,
    ...container.command,
  ];
}

async function tarOf(uploads: ContainerInputs["uploads"]): Promise<Buffer> {
  const tar = pack();
  for (const { file, permissions, content, contentBase64 } of uploads) {
    const bytes =
      contentBase64 === undefined ? Buffer.from(content ?? "") : Buffer.from(contentBase64, "base64");
    tar.entry({ name: file.replace(/^\//, ""), mode: Number.parseInt(permissions, 8) }, bytes);
  }
  tar.finalize();
  const chunks: Buffer[] = [];
  for await (const chunk of tar) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}

const nodeUnits = `NodeOUs:
  Enable: true
  ClientOUIdentifier: { Certificate: cacerts/ca.pem, OrganizationalUnitIdentifier: client }
  PeerOUIdentifier: { Certificate: cacerts/ca.pem, OrganizationalUnitIdentifier: peer }
  AdminOUIdentifier: { Certificate: cacerts/ca.pem, OrganizationalUnitIdentifier: admin }
  OrdererOUIdentifier: { Certificate: cacerts/ca.pem, OrganizationalUnitIdentifier: orderer }
`;

async function writeAdmin(folder: string, stack: Sources["stack"], plan: Plan): Promise<void> {
  const shown = await stack.pulumiUnlogged("stack", "output", "operations", "--json", "--show-secrets");
  const { orderers, organizations } = JSON.parse(shown.stdout) as Operations;
  for (const { mspId, caCertificate, tlsCaCertificate, identities } of organizations) {
    const admin = identities.Admin;
    if (!admin) throw new Error(`${mspId} has no admin in the stack's outputs`);
    const files = {
      "msp/cacerts/ca.pem": caCertificate,
      "msp/tlscacerts/ca.pem": tlsCaCertificate,
      "msp/signcerts/cert.pem": admin.certificate,
      "msp/keystore/key.pem": admin.key,
      "msp/config.yaml": nodeUnits,
      "tls-ca.pem": tlsCaCertificate,
    };
    for (const [name, content] of Object.entries(files)) {
      await mkdir(join(folder, mspId, name, ".."), { recursive: true });
      await writeFile(join(folder, mspId, name), String(content), { mode: 0o600 });
    }
  }
  const at = (node: { readonly address: string; readonly port: number } | undefined) => {
    if (!node) throw new Error("an organisation has no node in the stack's outputs");
    return `${node.address}:${node.port}`;
  };
  const [chaincode] = (plan.networks.fabric?.channels ?? []).flatMap((channel) => channel.chaincodes);
  if (!chaincode) throw new Error("the stack has no chaincode");
  await writeFile(join(folder, "orderer-tls-ca.pem"), orderers.tlsCaCertificate);
  await writeFile(join(folder, "mycc.tgz"), chaincodePackage(chaincode.package).bytes);
  await writeFile(
    join(folder, "addresses.sh"),
    [
      `ORDERER=${at(orderers.nodes[0])}`,
      ...organizations.map(({ name, peers }) => `${name.toUpperCase()}_PEER=${at(peers[0])}`),
      `PACKAGE_ID=${chaincode.packageId}`,
      "",
    ].join("\n"),
  );
}
