import type { StackInput } from "../../../src/config/schema.js";
import { sha256 } from "../../../src/protocols/formats/sha256.js";

/** The size of a generated network. */
export interface NetworkSize {
  readonly servers: number;
  readonly organizations: number;
  readonly channels: number;
}

const numbers = (count: number) => Array.from({ length: count }, (_, nth) => nth);

function hostKey(nth: number): string {
  const key = Buffer.from(`\0\0\0\x0bssh-ed25519\0\0\0\x20${String(nth).padStart(32, "0")}`);
  return `ssh-ed25519 ${key.toString("base64")}`;
}

/**
 * Returns the settings of a Raft network with one node on each of at most 250 servers. The first channel has every
 * organisation, and each further one has up to four. Every channel has one chaincode.
 */
export function generatedNetwork({ servers, organizations, channels }: NetworkSize) {
  const orderers = servers < 13 ? 3 : 5;
  const server = (nth: number) => ({
    address: `198.51.100.${nth + 1}`,
    hostKey: hostKey(nth),
    zone: `z${nth % 5}`,
    cpus: 32,
    memory: "64GiB",
    disk: "1000GiB",
  });
  const organization = (nth: number) => {
    const own = numbers(servers - orderers).filter((peer) => peer % organizations === nth);
    const peers = own.map((peer, at) => [`peer${at}`, `s${peer + orderers}`] as const);
    return { domain: `org${nth}.example.com`, anchors: ["peer0"], peers: Object.fromEntries(peers) };
  };
  const channel = (nth: number) => ({
    organizations: numbers(nth === 0 ? organizations : Math.min(4, organizations)).map(
      (member) => `Org${(Math.max(0, nth - 1) * 4 + member) % organizations}`,
    ),
    chaincodes: { [`cc${nth}`]: { image: "basic", sequence: 1 } },
  });
  const named = <T>(prefix: string, count: number, entry: (nth: number) => T) =>
    Object.fromEntries(numbers(count).map((nth) => [`${prefix}${nth}`, entry(nth)]));
  const images = ["fabric-orderer", "fabric-peer", "basic"].map(
    (name) => [name, `198.51.100.254:5000/${name}@sha256:${sha256(name)}`] as const,
  );
  return {
    tier: "production",
    data: "delete",
    backup: "none",
    servers: named("s", servers, server),
    images: { references: Object.fromEntries(images) },
    fabric: {
      version: "2.5",
      ordering: {
        type: "etcdraft",
        organization: { domain: "example.com" },
        orderers: named("orderer", orderers, (nth) => `s${nth}`),
      },
      organizations: named("Org", organizations, organization),
      channels: named("ch", channels, channel),
    },
  } satisfies StackInput;
}
