import { mkdir, mkdtemp, readFile, rm, statfs, writeFile } from "node:fs/promises";
import { availableParallelism, tmpdir, totalmem } from "node:os";
import { join } from "node:path";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { root } from "../../src/runtime/checkout.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { scaled } from "../../src/runtime/limits.js";
import { stateFolder } from "../tools/environment.js";
import { withLock } from "../tools/lock.js";
import { ensureAgent } from "./agent.js";
import { cgroupVersion } from "./cgroups.js";
import { currentMounts } from "./current-packages.js";
import { docker, execInHost, requireEngine, tryDocker } from "./docker.js";
import { ensureHostImage } from "./host-image.js";
import { type HostSettings, hostSettings, settingsEnvironment, settingsLabelOf } from "./host-settings.js";
import { ensureIdentity } from "./identity.js";
import {
  archOf,
  capacityOf,
  type Inventory,
  type InventoryServer,
  renderInventory,
  renderKnownHosts,
  withoutComment,
} from "./inventory.js";
import {
  containerOf,
  homeLabel,
  inventoryFile,
  knownHostsFile,
  type Lab,
  labFolder,
  labLabel,
  volumeOf,
} from "./lab.js";
import { zoneOf } from "./names.js";
import { ensureNetwork } from "./network.js";
import { type HostStep, type PresentHost, planHosts } from "./plan.js";
import { cgroupArguments, privilegeArguments } from "./privilege.js";
import {
  capacityEnvironment,
  formatCapacity,
  parseCapacityLabel,
  type SimulatedCapacity,
} from "./simulated-capacity.js";
import { privateAddressOf } from "./subnet.js";

/** Labels of a host container. */
const nameLabel = "consortium.lab.host";
const addressLabel = "consortium.lab.address";
const specLabel = "consortium.lab.spec";
const diskLabel = "consortium.lab.disk";
const promiseLabel = "consortium.lab.promise";
const settingsLabel = "consortium.lab.settings";

/** Options of `up`. */
export interface UpOptions {
  readonly names: readonly string[];
  /** Size of a dedicated disk for each new host, e.g. `4GiB`. If undefined, hosts share this machine's disk. */
  readonly disk: string | undefined;
  /** Simulated capacity. If undefined, existing hosts keep their current setting and new hosts report real values. */
  readonly promise: SimulatedCapacity | undefined;
  /** Settings by host name. Without an entry, an existing host keeps its settings and a new host has the defaults. */
  readonly settings?: Readonly<Record<string, HostSettings>>;
  readonly logProgress: (line: string) => void;
}

/** Creates or starts the hosts, waits for sshd and the Docker engine on each, and writes the inventory. */
export async function up(lab: Lab, options: UpOptions): Promise<Inventory> {
  await requireEngine();
  const image = await ensureHostImage(options.logProgress);
  const key = await ensureIdentity();
  const subnet = await withLock("subnet", options.logProgress, () => ensureNetwork(lab));
  await ensureAgent();
  const spec = sha256(`${image} ${key}`);
  const present = await presentHosts(lab);
  const promise = options.promise && formatCapacity(options.promise);
  const steps = planHosts(options.names, present, subnet, spec, promise, options.settings ?? {});
  const settingsOf = (name: string) =>
    options.settings?.[name] ?? present.find((host) => host.name === name)?.settings ?? {};
  const names = [...options.names, ...present.map((host) => host.name)];
  for (const name of options.names) {
    const { jump } = settingsOf(name);
    if (jump !== undefined && (!names.includes(jump) || settingsOf(jump).jump !== undefined))
      throw new Error(
        `host ${name}: ${jump} is not a directly reachable host. Run: npm run lab -- up --names ${jump}`,
      );
  }
  const mounts = new Map<string, string[]>();
  for (const name of options.names)
    mounts.set(name, await currentMounts(settingsOf(name), options.logProgress));
  const rights = [
    ...privilegeArguments(await readFile("/proc/self/status", "utf8")),
    ...cgroupArguments(cgroupVersion()),
  ];
  await inParallel(4, steps, async (step) => {
    if (step.action === "keep") return;
    options.logProgress(`${step.name}  ${step.address}  ${step.action}`);
    if (step.action === "start") return void (await docker(["start", containerOf(lab, step.name)]));
    const before = present.find((host) => host.name === step.name);
    // A recreated host keeps its data, and therefore its disk type.
    const disk = before ? before.disk : options.disk;
    const promised = parseCapacityLabel(promise ?? before?.promise ?? "");
    if (disk !== undefined && promised.disk !== undefined)
      throw new Error(
        `host ${step.name} has a dedicated disk of ${disk}, so it cannot simulate a disk of ${promised.disk}`,
      );
    const settings = settingsOf(step.name);
    await createHost(lab, step, {
      image,
      key,
      spec,
      rights,
      disk,
      promised,
      settings,
      firstAddress: before?.firstAddress ?? step.address,
      mounts: mounts.get(step.name) ?? [],
    });
  });
  await inParallel(4, steps, (step) => waitReady(lab, step.name));
  return writeInventory(lab);
}

interface HostInputs {
  readonly image: string;
  readonly key: string;
  readonly spec: string;
  readonly rights: readonly string[];
  readonly disk: string | undefined;
  readonly promised: SimulatedCapacity;
  readonly settings: HostSettings;
  readonly firstAddress: string;
  readonly mounts: readonly string[];
}

async function createHost(lab: Lab, step: HostStep, inputs: HostInputs): Promise<void> {
  const container = containerOf(lab, step.name);
  if (step.action === "replace") await docker(["rm", "--force", container]);
  const volume = volumeOf(lab, step.name);
  await docker([
    "volume",
    "create",
    `--label=${labLabel}=${lab.name}`,
    `--label=${homeLabel}=${root}`,
    volume,
  ]);
  await docker([
    "create",
    `--name=${container}`,
    `--hostname=${step.name}`,
    `--network=${lab.name}`,
    `--ip=${step.address}`,
    `--label=${labLabel}=${lab.name}`,
    `--label=${homeLabel}=${root}`,
    `--label=${nameLabel}=${step.name}`,
    `--label=${addressLabel}=${inputs.firstAddress}`,
    `--label=${specLabel}=${inputs.spec}`,
    `--label=${diskLabel}=${inputs.disk ?? ""}`,
    `--label=${promiseLabel}=${formatCapacity(inputs.promised)}`,
    `--label=${settingsLabel}=${settingsLabelOf(inputs.settings)}`,
    ...[
      ...capacityEnvironment(inputs.promised),
      ...settingsEnvironment(inputs.settings, privateAddressOf(inputs.firstAddress)),
    ].map((line) => `--env=${line}`),
    ...inputs.mounts,
    `--env=LAB_AUTHORIZED_KEY=${inputs.key}`,
    `--env=LAB_CGROUP_PARENT=/${container}`,
    ...diskArguments(inputs.disk),
    `--volume=${volume}:${inputs.disk === undefined ? "/var/lib/docker" : "/lab-disk"}`,
    "--tmpfs=/run:exec",
    "--stop-timeout=30",
    "--restart=unless-stopped",
    ...inputs.rights,
    inputs.image,
  ]);
  await docker(["start", container]);
}

function diskArguments(disk: string | undefined): string[] {
  return disk === undefined
    ? []
    : ["--env=LAB_DISK=/lab-disk/disk.ext4", `--env=LAB_DISK_SIZE=${disk.replace(/iB$/, "")}`];
}

/** The parts of `docker inspect` that describe a host. */
interface HostInspection {
  readonly State: { readonly Status: string };
  readonly Config: { readonly Labels: Readonly<Record<string, string>> };
  readonly NetworkSettings: {
    readonly Networks: Readonly<
      Record<string, { readonly IPAMConfig: { readonly IPv4Address: string } | null }>
    >;
  };
}

/** Lists the lab's hosts, including stopped ones. */
export async function presentHosts(lab: Lab): Promise<PresentHost[]> {
  const listing = await docker(["ps", "--all", "--quiet", `--filter=label=${labLabel}=${lab.name}`]);
  const ids = listing.split("\n").filter((id) => id !== "");
  const found = ids.length === 0 ? [] : (JSON.parse(await docker(["inspect", ...ids])) as HostInspection[]);
  return found
    .map(({ State, Config: { Labels: labels }, NetworkSettings }) => {
      const firstAddress = labels[addressLabel] ?? "";
      return {
        name: labels[nameLabel] ?? "",
        address: NetworkSettings.Networks[lab.name]?.IPAMConfig?.IPv4Address ?? firstAddress,
        firstAddress,
        spec: labels[specLabel] ?? "",
        disk: labels[diskLabel] || undefined,
        promise: labels[promiseLabel] ?? "",
        settings: hostSettings.parse(JSON.parse(labels[settingsLabel] ?? "{}")),
        running: State.Status === "running",
      };
    })
    .sort((one, other) => addressOrder(one.address) - addressOrder(other.address));
}

function addressOrder(address: string): number {
  return address.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
}

/**
 * Waits until sshd listens, the host key exists and the host's engine responds.
 * @throws Error with the host's logs after `seconds`, or as soon as its init script is in a crash loop
 */
export async function waitReady(lab: Lab, name: string, seconds = 90): Promise<void> {
  const container = containerOf(lab, name);
  const probe =
    "test -s /etc/ssh/ssh_host_ed25519_key.pub; docker version > /dev/null; exec 3<>/dev/tcp/127.0.0.1/22";
  const deadline = Date.now() + scaled(seconds) * 1000;
  for (;;) {
    const { code, stderr } = await tryDocker(["exec", container, "bash", "-ec", probe], {
      timeoutSeconds: scaled(20),
    });
    if (code === 0) return;
    if (Date.now() > deadline || stderr.includes("is restarting"))
      throw new Error(`lab host ${name} did not start: ${stderr.trim()}\n${await hostLogs(container)}`);
    await new Promise((resolve) => setTimeout(resolve, 300));
  }
}

/** Returns the whole output of a host's init script and services. `docker cp` also reads a stopped container. */
async function hostLogs(container: string): Promise<string> {
  const init = await tryDocker(["logs", container]);
  const logs = [`--- docker logs ${container}\n${init.stdout}${init.stderr}`];
  const folder = await mkdtemp(join(tmpdir(), "consortium-logs-"));
  for (const file of ["dockerd.log", "sshd.log", "sshd-auth.log"])
    if ((await tryDocker(["cp", `${container}:/var/log/${file}`, folder])).code === 0)
      logs.push(`--- /var/log/${file}\n${await readFile(join(folder, file), "utf8")}`);
  await rm(folder, { recursive: true });
  return logs.join("");
}

/** Reads the running hosts' keys and writes inventory and known_hosts. */
export async function writeInventory(lab: Lab): Promise<Inventory> {
  const { bavail, bsize } = await statfs(root);
  const capacity = capacityOf({
    cpus: availableParallelism(),
    memoryBytes: totalmem(),
    freeDiskBytes: bavail * bsize,
  });
  const running = (await presentHosts(lab)).filter((host) => host.running);
  const entries = await inParallel(
    4,
    running,
    async ({
      name,
      address,
      promise,
      settings: { user = "root", jump },
    }): Promise<[string, InventoryServer]> => {
      const { cpus, memory, disk } = parseCapacityLabel(promise);
      const key = await execInHost(containerOf(lab, name), "cat /etc/ssh/ssh_host_ed25519_key.pub");
      return [
        name,
        {
          address,
          hostKey: withoutComment(key),
          ssh: { user, port: 22, ...(jump === undefined ? {} : { jump }) },
          arch: archOf(process.arch),
          zone: zoneOf(name),
          cpus: cpus ?? capacity.cpus,
          memory: memory ?? capacity.memory,
          disk: disk ?? capacity.disk,
        },
      ];
    },
  );
  const inventory = Object.fromEntries(entries);
  await mkdir(labFolder, { recursive: true, mode: 0o700 });
  await mkdir(stateFolder, { recursive: true });
  await writeFile(inventoryFile, renderInventory(inventory));
  await writeFile(knownHostsFile, renderKnownHosts(inventory));
  return inventory;
}
