// Creates a network with its machines and firewalls on Hetzner Cloud. It has run under Pulumi's mocks, not on that cloud.
import * as hcloud from "@pulumi/hcloud";
import * as pulumi from "@pulumi/pulumi";
import { Consortium, type MachineRequest } from "consortium";

const config = new pulumi.Config("ledger");
/** The names of the project's SSH keys that may log in as root. */
const sshKeys = config.requireObject<string[]>("sshKeys");
/** The CIDR networks of `operator` and `clients`. */
const outside = config.requireObject<Record<string, string[]>>("sources");

/** From the smallest to the largest. Check them with: hcloud server-type list */
const serverTypes = [
  { name: "ccx13", cpus: 2, memoryGiB: 8, diskGiB: 80 },
  { name: "ccx23", cpus: 4, memoryGiB: 16, diskGiB: 160 },
  { name: "ccx33", cpus: 8, memoryGiB: 32, diskGiB: 240 },
  { name: "ccx43", cpus: 16, memoryGiB: 64, diskGiB: 360 },
];

/** Leaves a tenth of the memory to the kernel, and 30 GiB of the disk to the system and the images. */
function serverTypeFor({ name, needs }: MachineRequest): string {
  const type = serverTypes.find(
    ({ cpus, memoryGiB, diskGiB }) =>
      cpus >= needs.cpus &&
      memoryGiB * 0.9 * 1024 >= needs.memoryMiB &&
      (diskGiB - 30) * 1024 >= needs.diskMiB,
  );
  if (!type) throw new Error(`no server type is large enough for ${name}: ${JSON.stringify(needs)}`);
  return type.name;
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
      const vm = new hcloud.Server(
        server.name,
        {
          name: nameOf(server.name),
          image: "debian-12",
          serverType: serverTypeFor(server),
          location,
          sshKeys,
          publicNets: [{ ipv4: ip.id.apply(Number), ipv6Enabled: false }],
          firewallIds: [firewall.id.apply(Number)],
        },
        // A change of either would replace the machine, which is refused.
        { ...server.options, ignoreChanges: ["image", "sshKeys"] },
      );
      return [server.name, { resource: vm, id: vm.id, address: ip.ipAddress }] as const;
    });
    return Object.fromEntries(machines);
  },
});

export const endpoints = network.outputs.endpoints;
