/** Generates stacks that grow in one dimension. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { writeWefeFixture } from "../../../test/support/wefe-package.js";

/** The settings of a stack. Its servers are written to an inventory. */
export type Settings = Readonly<Record<string, unknown>> & { readonly servers?: object };

export const named = <T>(prefix: string, count: number, entry: (nth: number) => T): Record<string, T> =>
  Object.fromEntries(Array.from({ length: count }, (_, nth) => [`${prefix}${nth}`, entry(nth)]));

function server(nth: number) {
  const key = Buffer.from(`\0\0\0\x0bssh-ed25519\0\0\0\x20${String(nth).padStart(32, "0")}`);
  return {
    address: `198.18.${Math.floor(nth / 250)}.${(nth % 250) + 1}`,
    hostKey: `ssh-ed25519 ${key.toString("base64")}`,
    zone: `z${nth % 5}`,
    cpus: 1024,
    memory: "4096GiB",
    disk: "100000GiB",
  };
}

/** Returns the settings that all stacks have. */
function base(servers: number, images: readonly string[]) {
  const references = images.map((name) => [name, `198.19.0.1:5000/${name}@sha256:${sha256(name)}`]);
  return {
    tier: "production",
    backup: "none",
    servers: named("s", servers, server),
    images: { references: Object.fromEntries(references) },
  };
}

const small = { organizations: 2, peers: 2, orderers: 3, channels: 1, chaincodes: 1, users: 0 };

/**
 * Returns a Raft network with one node on each server. Every organisation is in every channel.
 * @param size `peers` are those of each organisation, `chaincodes` those of each channel, and the first organisation has the `users`
 */
export function fabricStack(size: Partial<typeof small>, images: readonly string[] = []) {
  const { organizations, peers, orderers, channels, chaincodes, users } = { ...small, ...size };
  const members = named("Org", organizations, (nth) => ({
    domain: `org${nth}.example.com`,
    peers: named("peer", peers, (peer) => `s${orderers + nth * peers + peer}`),
    ...(nth === 0 && users > 0 && { users: Object.keys(named("u", users, String)) }),
  }));
  return {
    ...base(orderers + organizations * peers, ["fabric-orderer", "fabric-peer", "basic", ...images]),
    fabric: {
      version: "2.5",
      ...(channels * chaincodes > 250 && { chaincodeSubnet: "172.29.0.0/16" }),
      ordering: {
        type: "etcdraft",
        organization: { domain: "example.com" },
        orderers: named("orderer", orderers, (nth) => `s${nth}`),
      },
      organizations: members,
      channels: named("ch", channels, () => ({
        organizations: Object.keys(members),
        chaincodes: named("cc", chaincodes, () => ({ image: "basic" })),
      })),
    },
  };
}

export function onKubernetes({ servers: _, ...settings }: ReturnType<typeof fabricStack>): Settings {
  return { ...settings, cluster: { context: "bench", namespace: "bench" } };
}

/** Returns a chain with one sealer on each server, and an agency for each. */
export function fiscoStack(nodes: number): Settings {
  const agencies = named("agency", nodes, (nth) => ({ nodes: { [`node${nth}`]: `s${nth}` } }));
  return { ...base(nodes, ["fisco-bcos-air"]), fisco: { version: "3.17.1", agencies } };
}

/** Returns a federation with an external union. @param folder gets the package's fixture */
export async function wefeStack(members: number, folder: string) {
  return {
    ...base(members, []),
    wefe: {
      package: await writeWefeFixture(folder, folder),
      union: { url: "http://198.19.0.2:8086/union-service/" },
      members: named("member", members, (nth) => ({ server: `s${nth}` })),
    },
  };
}

/** A way in which stacks grow. */
export interface Dimension {
  /** The size of a large stack in practice. */
  readonly usual: number;
  /** A size near the first limit that the stack reaches. */
  readonly largest: number;
  stack(count: number, folder: string): Settings | Promise<Settings>;
}

export const dimensions: Readonly<Record<string, Dimension>> = {
  organisations: { usual: 20, largest: 490, stack: (organizations) => fabricStack({ organizations }) },
  "organisations on Kubernetes": {
    usual: 20,
    largest: 490,
    stack: (organizations) => onKubernetes(fabricStack({ organizations }, ["exporter"])),
  },
  "peers of one organisation": {
    usual: 20,
    largest: 990,
    stack: (peers) => fabricStack({ organizations: 1, peers }),
  },
  "servers with monitoring": {
    usual: 20,
    largest: 980,
    stack: (servers) => ({
      ...fabricStack({ organizations: servers / 4, peers: 4 }, ["exporter", "node-exporter"]),
      monitoring: { server: "s0", externalPrometheus: true },
    }),
  },
  channels: { usual: 20, largest: 1000, stack: (channels) => fabricStack({ channels }) },
  chaincodes: { usual: 50, largest: 2000, stack: (chaincodes) => fabricStack({ chaincodes }) },
  users: { usual: 200, largest: 4990, stack: (users) => fabricStack({ users }) },
  "FISCO BCOS nodes": { usual: 20, largest: 500, stack: fiscoStack },
  "WeFe members": { usual: 10, largest: 500, stack: wefeStack },
};

/** Writes a project with the stack `bench`. */
export async function writeProject(folder: string, { servers, ...settings }: Settings): Promise<void> {
  const config = Object.entries({ ...settings, ...(servers && { inventory: "hosts.yaml" }) });
  const files = {
    "Pulumi.yaml": { name: "consortium", runtime: "nodejs" },
    "Pulumi.bench.yaml": {
      config: Object.fromEntries(config.map(([key, value]) => [`consortium:${key}`, value])),
    },
    "hosts.yaml": servers ?? {},
  };
  for (const [name, value] of Object.entries(files))
    await writeFile(join(folder, name), stringify(value, { aliasDuplicateObjects: false }));
}
