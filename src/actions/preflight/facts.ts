import type { Network } from "../../protocols/formats/ipv4.js";
import { type EngineState, engineStates } from "../server/engine.js";

/** The facts about a server, from the facts script and from the connection itself. */
export interface Facts {
  readonly user: string;
  /** Whether the script ran as root, directly or by `sudo -n`. */
  readonly root: boolean;
  /** The last line that sudo printed if it refused. */
  readonly sudoError?: string;
  readonly groups: readonly string[];
  /** Output of `uname -s`. */
  readonly kernel: string;
  /** The commands that the server lacks, and `systemd` if that is not running. */
  readonly missing: readonly string[];
  /** The release of the running kernel, if the engine is not running and the module `xt_addrtype` is not installed. */
  readonly kernelWithoutAddrtype?: string;
  /** `ID` and `VERSION_ID` of os-release, e.g. `debian 12`. */
  readonly os: string;
  /** Output of `uname -m`. */
  readonly arch: string;
  readonly cpus: number;
  readonly memoryMiB: number;
  /** The features of each CPU type, from `/proc/cpuinfo`. Read only if the stack declares an Arm version. */
  readonly features: readonly (readonly string[])[];
  readonly disk?: { readonly totalMiB: number; readonly freeMiB: number; readonly path: string };
  /** The used share of the inodes at each data directory. A file system that allocates them on demand has none. */
  readonly inodes?: readonly { readonly usedPercent: number; readonly path: string }[];
  /** The file system of the containerd image store, if it is another one than `disk`. */
  readonly imageDisk?: Facts["disk"];
  /** The planned data directories that exist, with their file systems. */
  readonly directories?: readonly {
    readonly path: string;
    readonly mountPoint: string;
    readonly totalMiB: number;
    readonly freeMiB: number;
  }[];
  /** The data directories, including Docker's, to which root cannot write. */
  readonly readOnly?: readonly string[];
  /** Docker's data-root and its path with symbolic links resolved; read if a vendor's package is planned. */
  readonly dataRoot?: { readonly named: string; readonly real: string };
  readonly engineState: EngineState;
  /** Version of the installed Docker engine, if it is stopped. */
  readonly engine?: string;
  /** If there is no engine: the package manager, whether it has package lists, and the package that it would install. */
  readonly enginePackage?: {
    readonly manager: string;
    readonly listed: boolean;
    readonly name?: string | undefined;
    readonly version?: string | undefined;
  };
  /** The group of the running engine's socket. */
  readonly socketGroup?: string;
  /** The running engine's proxy for HTTPS, with any password masked by Docker, and its `NO_PROXY`. */
  readonly proxy?: { readonly url: string; readonly noProxy: string };
  /** What the engine does, by the names in check-engine-settings.ts. */
  readonly behaviour?: Readonly<Record<string, string>>;
  /** The highest value that a container can get, by Docker's name of the limit. A limit that is absent has no maximum. */
  readonly highestLimits?: Readonly<Record<string, string>>;
  /** The stack's Docker networks whose containers must not reach each other, but can. */
  readonly unisolated?: readonly string[];
  /** Version of the running engine. */
  readonly running?: string;
  /** The IPv4 addresses of its interfaces, or `undefined` if they cannot be read. */
  readonly addresses?: readonly string[];
  /** The source address of its connections, by their destination. Read for the spec's `verifiedBy`, if the server has `ip`. */
  readonly sources?: Readonly<Record<string, string>>;
  /** Listening TCP sockets, or `undefined` when the server has no `ss`. */
  readonly listeners?: readonly Listener[];
  readonly containers: readonly Container[];
  readonly volumes: readonly Volume[];
  /** Docker's networks and the ports that containers publish; read if bridge networks are planned. */
  readonly networks: readonly DockerNetwork[];
  readonly published: readonly {
    readonly container: string;
    readonly address: string;
    readonly port: number;
  }[];
  /** IPv4 routes, including the default route; read if bridge networks are planned. */
  readonly routes: readonly Route[];
  /** Network ID in the server's ownership record. */
  readonly owner?: string;
  /** The options of the server's sshd, in lower case. */
  readonly sshd: Readonly<Record<string, string>>;
  /** The result of connecting to each port of another server, by `NAME:PORT`: `open`, `refused`, `timeout` or an error message. */
  readonly reachability: Readonly<Record<string, string>>;
}

export interface Listener {
  /** Local address; `*` for all. */
  readonly address: string;
  readonly port: number;
  readonly process: string;
  /** The ID of the container that the process runs in. */
  readonly container?: string;
}

export interface Container {
  readonly id: string;
  readonly name: string;
  readonly state: string;
  readonly stack: string;
  readonly network: string;
}

export interface Volume {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
}

export interface DockerNetwork {
  readonly name: string;
  readonly stack: string;
  readonly network: string;
  /** The network's bridge interface on the server. */
  readonly device: string;
  /** In CIDR notation. */
  readonly subnets: readonly string[];
}

/** A kernel route. */
export interface Route {
  readonly device: string;
  readonly to: Network;
}

/** Facts that come from the connection, not from the script. */
export interface ConnectionFacts {
  /** The server's clock minus the local clock, and the uncertainty of that difference (half the round trip). */
  readonly clock: { readonly aheadSeconds: number; readonly uncertainSeconds: number };
  /** The reason why TCP forwarding failed; undefined when it works. */
  readonly tcpForwarding?: string;
  /** The reason why the SSH user cannot reach Docker's API; undefined when it is reachable. */
  readonly dockerApi?: string;
  /** What the login shell prints to standard output before a command. */
  readonly preamble?: string | undefined;
  /** The reason why the local `docker.archive` cannot be read. */
  readonly archiveError?: string | undefined;
}

/** Parses the facts script's output. @throws Error when the output is truncated. */
export function parseFacts(printed: string): Facts {
  const lines = printed.trimEnd().split("\n");
  if (lines.at(-1) !== "complete") throw new Error(`the preflight script ended early after: ${lines.at(-1)}`);
  const all = (word: string) =>
    lines.filter((line) => line.startsWith(`${word} `)).map((line) => line.slice(word.length + 1).trim());
  const one = (word: string) => all(word)[0] ?? "";
  const byFirstWord = (word: string) =>
    Object.fromEntries(all(word).map((line) => [line.replace(/ .*/, ""), line.replace(/^\S* ?/, "")]));
  const optional = <Key extends string>(key: Key, word: string) => {
    const value = all(word)[0];
    return value === undefined ? {} : ({ [key]: value } as Record<Key, string>);
  };
  const disk = (key: "disk" | "imageDisk", word: string) => {
    const [, total, free, path] = /^(\d+) (\d+) (.+)$/.exec(one(word)) ?? [];
    const [totalMiB, freeMiB] = [total, free].map((kib) => Math.floor(Number(kib) / 1024));
    return path === undefined ? {} : { [key]: { totalMiB, freeMiB, path } };
  };
  const directories = all("directory-kib").map((line) => {
    const [total, free, mountPoint = "", ...path] = line.split(" ");
    return { path: path.join(" "), mountPoint, totalMiB: Number(total) / 1024, freeMiB: Number(free) / 1024 };
  });
  const inodes = all("inodes").map((line) => ({
    usedPercent: Number.parseInt(line, 10),
    path: line.replace(/^\S* /, ""),
  }));
  const [manager, listed, name, version] = one("engine-package").split(" ");
  const [url, ...noProxy] = one("proxy").split(" ");
  return {
    user: one("user"),
    root: one("root") === "yes",
    groups: one("groups").split(" "),
    ...optional("sudoError", "sudo-error"),
    os: one("os"),
    kernel: one("kernel"),
    missing: all("missing"),
    ...optional("kernelWithoutAddrtype", "no-addrtype"),
    arch: one("arch"),
    cpus: Number(one("cpus")),
    memoryMiB: Math.floor(Number(one("memory-kib")) / 1024),
    features: all("features").map((line) => line.split(" ")),
    ...disk("disk", "disk-kib"),
    ...disk("imageDisk", "image-disk-kib"),
    ...(directories.length === 0 ? {} : { directories }),
    ...(inodes.length === 0 ? {} : { inodes }),
    ...(one("read-only") === "" ? {} : { readOnly: all("read-only") }),
    ...(one("data-root") === "" ? {} : { dataRoot: { named: one("data-root"), real: one("data-real") } }),
    ...optional("engine", "engine"),
    engineState: engineStates.find((state) => state === one("engine-state")) ?? "none",
    ...(manager ? { enginePackage: { manager, listed: listed === "listed", name, version } } : {}),
    ...optional("socketGroup", "socket-group"),
    ...(url ? { proxy: { url, noProxy: noProxy.join(" ") } } : {}),
    ...optional("running", "running"),
    ...(one("behaviour") === "" ? {} : { behaviour: byFirstWord("behaviour") }),
    ...(one("limit") === "" ? {} : { highestLimits: byFirstWord("limit") }),
    ...(one("unisolated") === "" ? {} : { unisolated: all("unisolated") }),
    ...(one("address") === "" ? {} : { addresses: [...new Set(all("address"))] }),
    ...(one("source") === "" ? {} : { sources: byFirstWord("source") }),
    ...(one("listeners") === "known" ? { listeners: all("listen").map(readListener) } : {}),
    containers: all("container").map((line) => {
      const [id = "", name = "", state = "", stack = "", network = ""] = line.split("|");
      return { id, name, state, stack, network };
    }),
    volumes: all("volume").map((line) => {
      const at = line.indexOf(" ");
      // Docker prints null for a volume without labels.
      const labels = (JSON.parse(line.slice(at + 1)) ?? {}) as Record<string, string>;
      return { name: line.slice(0, at), labels };
    }),
    networks: all("network").map(readNetwork),
    published: all("published").map((line) => {
      const [container = "", address = "", port = ""] = line.split(" ");
      return { container, address: anyAddress(address), port: Number(port) };
    }),
    routes: all("route").map((line) => {
      const [device = "", destination = "", mask = ""] = line.split(" ");
      return { device, to: parseRouteDestination(destination, mask) };
    }),
    ...optional("owner", "owner"),
    sshd: Object.fromEntries(all("sshd").map((line) => line.split(" ", 2) as [string, string])),
    reachability: byFirstWord("reach"),
  };
}

function readListener(line: string): Listener {
  const [local = "", process = "?", container = "-"] = line.split(" ");
  const at = local.lastIndexOf(":");
  const address = local
    .slice(0, at)
    .replace(/^\[|\]$/g, "")
    .replace(/^::ffff:/, "")
    .replace(/%.*$/, "");
  return {
    address: anyAddress(address),
    port: Number(local.slice(at + 1)),
    process,
    ...(container === "-" ? {} : { container }),
  };
}

/** Normalises the wildcard address to `*`. Docker and the kernel write it in several ways. */
function anyAddress(address: string): string {
  return address === "0.0.0.0" || address === "::" || address === "" ? "*" : address;
}

function readNetwork(line: string): DockerNetwork {
  // Docker prints "<no value>" for a missing label or option.
  const [id = "", name = "", stack = "", network = "", device = "", subnets = ""] = line
    .split("|")
    .map((part) => part.replace("<no value>", "").trim());
  return {
    name,
    stack,
    network,
    device: device === "" ? `br-${id.slice(0, 12)}` : device,
    subnets: subnets.split(" ").filter((subnet) => subnet !== ""),
  };
}

/** Parses a destination of `/proc/net/route`: address and mask in hex, little-endian on both amd64 and arm64. */
function parseRouteDestination(destination: string, mask: string): Network {
  const number = (hex: string) =>
    (hex.match(/../g) ?? []).reduceRight((sum, byte) => sum * 256 + Number.parseInt(byte, 16), 0);
  return { first: number(destination), bits: number(mask).toString(2).replaceAll("0", "").length };
}
