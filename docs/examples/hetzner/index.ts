// Creates a network with its machines and firewalls on Hetzner Cloud. It has run under Pulumi's mocks, not on that cloud.
import * as hcloud from "@pulumi/hcloud";
import * as pulumi from "@pulumi/pulumi";
import { Consortium, type MachineRequest } from "consortium";

const config = new pulumi.Config("ledger");
/** The names of the project's SSH keys that may log in as root. */
const sshKeys = config.requireObject<string[]>("sshKeys");
/** The CIDR networks of `operator` and `clients`. */
const outside = config.requireObject<Record<string, string[]>>("sources");

/** The type of each server, from: hcloud server-type list. Hetzner switches a server off to change its type. */
const typeNames = config.requireObject<Record<string, string>>("serverTypes");

const serverTypes = new Map<string, hcloud.GetServerTypeResult>();
for (const [server, name] of Object.entries(typeNames))
  serverTypes.set(server, await hcloud.getServerType({ name }));

/** Returns a server's configured type, if that is large enough. It never chooses another. */
function serverTypeOf({ name, arch, needs }: MachineRequest): hcloud.GetServerTypeResult {
  const type = serverTypes.get(name);
  // The kernel takes a tenth of the memory. The file system, the system and the images take 25 GB of the disk.
  const cores = Math.ceil(needs.cpus);
  const memory = Math.ceil(needs.memoryMiB / 1024 / 0.9);
  const disk = Math.ceil((needs.diskMiB * 1024 ** 2) / 1e9) + 25;
  const architecture = arch === "arm64" ? "arm" : "x86";
  if (
    type?.architecture === architecture &&
    type.cores >= cores &&
    type.memory >= memory &&
    type.disk >= disk
  )
    return type;
  throw new pulumi.RunError(
    `ledger:serverTypes.${name} is ${type?.name ?? "missing"}. Set a type for ${architecture} with at least ${cores} cores, ${memory} GB of memory and ${disk} GB of disk`,
  );
}

/** The provider switches a server off before it requests another type, and leaves it off if Hetzner refuses. */
function refuseImpossibleResize(server: string, type: hcloud.GetServerTypeResult): pulumi.ResourceHook {
  const check = ({ oldOutputs: { serverType, primaryDiskSize, location } = {} }: pulumi.ResourceHookArgs) => {
    if (serverType === type.name) return;
    const refuse = (reason: string) => {
      throw new Error(`ledger:serverTypes.${server}: ${reason}. Keep ${serverType}, or choose another type`);
    };
    if (type.disk < primaryDiskSize)
      refuse(
        `${type.name} has ${type.disk} GB of disk, and the server's ${primaryDiskSize} GB cannot shrink`,
      );
    if (!type.locations.some(({ name, available }) => name === location && available))
      refuse(`${type.name} is not available in ${location}`);
  };
  return new pulumi.ResourceHook(`${server}-resize`, check, { onDryRun: true });
}

const network = await Consortium.fromStackFile("ledger", {
  machines(servers) {
    const nameOf = (server: string) => `${pulumi.getStack()}-${server}`;
    // An address of its own outlives the machine, so a replacement gets the same one.
    const placed = servers.map((server) => {
      const location = server.zone ?? "fsn1";
      const ip = new hcloud.PrimaryIp(server.name, {
        name: nameOf(server.name),
        type: "ipv4",
        location,
        autoDelete: false,
      });
      return { server, location, ip };
    });
    const networksOf = (source: string): pulumi.Input<string>[] => {
      const other = placed.find(({ server }) => server.name === source);
      return other ? [pulumi.interpolate`${other.ip.ipAddress}/32`] : (outside[source] ?? []);
    };

    const machines = placed.map(({ server, location, ip }) => {
      const rules = server.ingress.map(({ port, service, from, fromAddresses }) => ({
        description: service,
        direction: "in",
        protocol: "tcp",
        port: String(port),
        sourceIps: [
          ...from.flatMap(networksOf),
          ...fromAddresses.map((one) => (one.includes("/") ? one : `${one}/32`)),
        ],
      }));
      const firewall = new hcloud.Firewall(server.name, {
        name: nameOf(server.name),
        rules: rules.filter(({ sourceIps }) => sourceIps.length > 0),
      });
      const type = serverTypeOf(server);
      const vm = new hcloud.Server(
        server.name,
        {
          name: nameOf(server.name),
          image: "debian-12",
          serverType: type.name ?? "",
          location,
          sshKeys,
          publicNets: [{ ipv4: ip.id.apply(Number), ipv6Enabled: false }],
          firewallIds: [firewall.id.apply(Number)],
        },
        {
          ...server.options,
          // A change of either would replace the machine, which is refused.
          ignoreChanges: ["image", "sshKeys"],
          hooks: { beforeUpdate: [refuseImpossibleResize(server.name, type)] },
        },
      );
      return [server.name, { resource: vm, id: vm.id, address: ip.ipAddress }] as const;
    });
    return Object.fromEntries(machines);
  },
});

export const endpoints = network.outputs.endpoints;
