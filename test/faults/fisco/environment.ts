import { readFile, writeFile } from "node:fs/promises";
import { relative } from "node:path";
import { parse, stringify } from "yaml";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { buildAirVariant, splitAirImage } from "../../../dev/lab/images/fisco-bcos-air/variants.js";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { cachePath, root } from "../../../src/runtime/checkout.js";
import { onHosts } from "../../e2e/support/hosts.js";
import { inspectNodeImage, type NodeImage } from "../../e2e/support/node-image.js";
import type { Edit } from "../edits.js";

/** Five sealers need five servers, and a sixth to move to. */
export const chainHosts = ["f1", "f2", "f3", "f4", "f5", "f6"] as const;

/** Directories on every host, outside Docker's data-root. */
export const disks = ["/mnt/disk2", "/mnt/disk3"] as const;

/** A node's entry in the stack file, with its agency. */
export interface NodeSettings {
  readonly agency: string;
  readonly server: string;
  readonly role: "sealer" | "observer" | "free";
  readonly weight?: number | undefined;
  readonly dataDirectory?: string | undefined;
  readonly onMove?: "copy" | "resync";
}

/** A chain's nodes by name. A name is `node` followed by a number. */
export type Nodes = Readonly<Record<string, NodeSettings>>;

/** The nodes of examples/Pulumi.fisco3.yaml. */
export const initialNodes = {
  node0: { agency: "bank", server: "f1", role: "sealer" },
  node1: { agency: "bank", server: "f2", role: "sealer" },
  node2: { agency: "insurer", server: "f3", role: "sealer" },
  node3: { agency: "insurer", server: "f4", role: "sealer" },
  node4: { agency: "insurer", server: "f4", role: "observer" },
} as const satisfies Nodes;

/** Replaces the chain's nodes. Each gets its own ports, so that it can share a server with any other. */
export const useNodes =
  (nodes: Nodes): Edit =>
  ({ "consortium:fisco": fisco }) => {
    fisco.agencies = {};
    for (const [name, { agency, ...settings }] of Object.entries(nodes)) {
      const p2pPort = 30_300 + Number(name.replace("node", ""));
      fisco.agencies[agency] = {
        nodes: { ...fisco.agencies[agency]?.nodes, [name]: { ...settings, p2pPort } },
      };
    }
  };

let inspected: Promise<NodeImage> | undefined;

/** Returns the contents of the lab's node image. The first call requires hosts without a chain. */
export function labNode(): Promise<NodeImage> {
  inspected ??= inspectNodeImage(cachePath("images", "fisco-bcos-air.tar"), chainHosts[0]);
  return inspected;
}

/** Derives another image from the lab's. @returns its directory, for `images.archives` */
export async function nodeVariant(variant: Parameters<typeof buildAirVariant>[0]): Promise<string> {
  return buildAirVariant(variant, (await labNode()).version);
}

/** Builds the node image and prepares the hosts. @returns the edit that adapts the stack file to both */
export async function prepareChain(logProgress: (line: string) => void): Promise<Edit> {
  await ensureImages("fisco3", logProgress);
  const { version } = await labNode();
  await onHosts(`mkdir -p ${disks.join(" ")}`, chainHosts);
  // The lab has four zones, but five sealers need five.
  const servers = parse(await readFile(inventoryFile, "utf8")) as Record<string, object>;
  const inventory = inventoryFile.replace(/\.yaml$/, "-fisco.yaml");
  const zoned = chainHosts.map((host) => [host, { ...servers[host], zone: host }]);
  await writeFile(inventory, stringify(Object.fromEntries(zoned)));
  const releaseArchive = await splitAirImage(cachePath("images", "fisco-bcos-air.tar"), cachePath("images"));
  return (config) => {
    config["consortium:inventory"] = relative(root, inventory);
    config["consortium:images"] = { ...config["consortium:images"], registry: { server: chainHosts[0] } };
    // Five real nodes share the CPUs with the commands, and their load depends on the number of blocks.
    const nodeConfig = { "consensus.min_seal_time": 1500 };
    Object.assign(config["consortium:fisco"], { version, releaseArchive, nodeConfig });
    useNodes(initialNodes)(config);
  };
}
