import { join } from "node:path";
import { cachePath } from "../../src/runtime/checkout.js";

/** A lab on this machine. The names of all its resources include its name. */
export interface Lab {
  /** Network name and prefix of containers and volumes. */
  readonly name: string;
}

/** Returns the lab `consortium-lab`, with the suffix from `CONSORTIUM_LAB` if set. */
export function currentLab(suffix: string | undefined = process.env.CONSORTIUM_LAB): Lab {
  if (suffix === undefined || suffix === "") return { name: "consortium-lab" };
  if (!/^[a-z0-9]{1,12}$/.test(suffix))
    throw new Error(`CONSORTIUM_LAB=${suffix}: use 1 to 12 lowercase letters or digits`);
  return { name: `consortium-lab-${suffix}` };
}

/** Returns a host's container name. */
export function containerOf(lab: Lab, host: string): string {
  return `${lab.name}-${host}`;
}

/** Returns the name of the volume for a host's /var/lib/docker. */
export function volumeOf(lab: Lab, host: string): string {
  return `${lab.name}-${host}-docker`;
}

/** The current lab's directory: `.cache/lab`, with the suffix from `CONSORTIUM_LAB` if set. */
export const labFolder: string = cachePath(currentLab().name.replace("consortium-", ""));
/** The running hosts, in the format of `consortium:servers`. */
export const inventoryFile: string = join(labFolder, "inventory.yaml");
/** The private SSH key. The public key is in the same directory. */
export const identityFile: string = join(labFolder, "id_ed25519");
/** OpenSSH known_hosts file for the running hosts. */
export const knownHostsFile: string = join(labFolder, "known_hosts");

/** Label on every container, volume and network of a lab. Its value is the lab's name. */
export const labLabel = "consortium.lab";
/** Label that records the checkout that created the resource. */
export const homeLabel = "consortium.lab.home";
