import { networkInterfaces } from "node:os";
import { root } from "../../src/runtime/checkout.js";
import { tryRun } from "../../src/runtime/process.js";
import { docker, tryDocker } from "./docker.js";
import { homeLabel, type Lab, labLabel } from "./lab.js";
import { chooseSubnet } from "./subnet.js";

interface NetworkInspection {
  readonly Labels?: Readonly<Record<string, string>> | null;
  readonly IPAM: { readonly Config?: readonly { readonly Subnet?: string }[] | null };
}

/** Finds the lab's network, or creates it on an unused subnet. Returns the subnet. */
export async function ensureNetwork(lab: Lab): Promise<string> {
  const present = await inspect(lab);
  if (present && (await inspectOwner(lab, present)) === "us") {
    const subnet = present.IPAM.Config?.[0]?.Subnet;
    if (subnet === undefined) throw new Error(`network ${lab.name} has no subnet`);
    return subnet;
  }
  if (present) await docker(["network", "rm", lab.name]);
  const subnet = chooseSubnet(await takenNetworks());
  await docker([
    "network",
    "create",
    "--driver=bridge",
    `--subnet=${subnet}`,
    `--label=${labLabel}=${lab.name}`,
    `--label=${homeLabel}=${root}`,
    lab.name,
  ]);
  return subnet;
}

/**
 * Throws if the lab belongs to another checkout (which has a different key and inventory), or if an unrelated network
 * has the lab's name.
 */
export async function requireLabOwnership(lab: Lab): Promise<void> {
  const present = await inspect(lab);
  if (present) await inspectOwner(lab, present);
}

async function inspect(lab: Lab): Promise<NetworkInspection | undefined> {
  const { code, stdout } = await tryDocker(["network", "inspect", lab.name]);
  if (code !== 0) return undefined;
  const [network] = JSON.parse(stdout) as NetworkInspection[];
  return network;
}

async function inspectOwner(lab: Lab, network: NetworkInspection): Promise<"us" | "nobody"> {
  const hosts = await docker([
    "container",
    "ls",
    "--all",
    "--quiet",
    `--filter=label=${labLabel}=${lab.name}`,
  ]);
  return determineOwner(lab, {
    home: network.Labels?.[homeLabel],
    hosts: hosts.trim() === "" ? "none" : "some",
  });
}

/**
 * Determines the owner of the lab's network. If another checkout created it and the lab has no hosts, it has no owner.
 * @param found the checkout that created the network, if any, and whether the lab has hosts, including stopped ones
 * @throws Error if the network has another owner
 */
export function determineOwner(
  lab: Lab,
  found: { readonly home: string | undefined; readonly hosts: "none" | "some" },
): "us" | "nobody" {
  if (found.home === root) return "us";
  if (found.home === undefined)
    throw new Error(
      `a Docker network named ${lab.name} exists and does not belong to a lab. Set CONSORTIUM_LAB=<suffix> to use another name`,
    );
  if (found.hosts === "none") return "nobody";
  throw new Error(
    `the lab ${lab.name} belongs to the checkout ${found.home}. Run npm run lab -- down in that checkout, or set CONSORTIUM_LAB=<suffix> to use a second lab`,
  );
}

async function takenNetworks(): Promise<string[]> {
  const ids = (await docker(["network", "ls", "-q"])).split("\n").filter((id) => id !== "");
  // If a network was removed meanwhile, Docker prints the others and fails.
  const networks = JSON.parse(
    (await tryDocker(["network", "inspect", ...ids])).stdout,
  ) as NetworkInspection[];
  return [
    ...(await routedNetworks()),
    ...networks.flatMap((network) => (network.IPAM.Config ?? []).flatMap((config) => config.Subnet ?? [])),
  ];
}

/** Lists the networks that this machine has an address on or, if `ip` is installed, a route to. */
export async function routedNetworks(): Promise<string[]> {
  const routes = await tryRun(["ip", "-4", "-o", "route", "show", "table", "all"]);
  const addresses = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ cidr }) => cidr));
  const words = `${routes.stdout} ${addresses.join(" ")}`.split(/\s+/);
  return words.filter((word) => /^\d+\.\d+\.\d+\.\d+(\/\d+)?$/.test(word) && word !== "0.0.0.0/0");
}
