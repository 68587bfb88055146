import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { copyFile, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { lastLines, run, tryRun } from "../../../src/runtime/process.js";
import { freePort } from "../../../test/support/runtime/ports.js";
import { machineMirror } from "../debian-base.js";
import { ensureIdentity } from "../identity.js";
import { type InventoryServer, withoutComment } from "../inventory.js";
import { identityFile, labFolder } from "../lab.js";

const suite = "trixie";
const bootSeconds = 1200;

/** A running virtual machine. Its disk is discarded when it stops. */
export interface VirtualMachine {
  /** Its entry in an inventory. */
  readonly server: Omit<InventoryServer, "ssh"> & { readonly ssh: InventoryServer["ssh"] & { host: string } };
  /** The port on 127.0.0.1 that is forwarded to the machine's `servicePort`. */
  readonly forwardedPort: number;
  /** Runs a shell script with sudo and returns its output. @throws Error if it fails */
  sudo(script: string): Promise<string>;
  /** Copies files and directories, given by their absolute paths, to the same paths. */
  copy(...paths: string[]): Promise<void>;
  /** Reboots through systemd and waits for SSH. */
  reboot(): Promise<void>;
  stop(): Promise<void>;
}

/**
 * Boots Debian 13 (amd64) in qemu, under software emulation, and waits for SSH. The first call builds the disk image, which
 * requires root. The console output is in `vm-console.log` in the lab's directory.
 */
export async function bootMachine(
  servicePort: number,
  onLine: (line: string) => void,
): Promise<VirtualMachine> {
  if ((await tryRun(["qemu-system-x86_64", "--version"])).code !== 0)
    throw new Error(
      "qemu is missing. Run: apt-get install --no-install-recommends qemu-system-x86 e2fsprogs",
    );
  const image = await ensureImage(onLine);
  const [port, forwardedPort] = await Promise.all([freePort(), freePort()]);
  const hostKey = withoutComment(await readFile(join(image, "host-key.pub"), "utf8"));
  // systemd writes the key at boot, so that the image does not depend on the lab.
  const files = `d /home/deploy/.ssh 0700 deploy deploy\nf+ /home/deploy/.ssh/authorized_keys 0600 deploy deploy - ${await ensureIdentity()}\n`;
  const knownHosts = join(labFolder, "vm-known_hosts");
  const consoleLog = join(labFolder, "vm-console.log");
  await rm(consoleLog, { force: true });
  await writeFile(knownHosts, `[127.0.0.1]:${port} ${hostKey}\n`);
  const kernelOptions = [
    "root=/dev/nvme0n1 rootwait rw console=ttyS0 loglevel=4 mitigations=off cryptomgr.notests",
    "systemd.default_timeout_start_sec=900",
    `systemd.set_credential_binary=tmpfiles.extra:${Buffer.from(files).toString("base64")}`,
  ];
  const qemu = spawn(
    "qemu-system-x86_64",
    [
      ...["-nodefaults", "-display", "none", "-serial", `file:${consoleLog}`],
      // With a thread for each CPU, the kernel can panic on a stale breakpoint while it patches its own code.
      ...["-accel", "tcg,thread=single", "-smp", "2", "-m", "3072"],
      ...["-kernel", join(image, "vmlinuz"), "-append", kernelOptions.join(" ")],
      ...["-drive", `file=${join(image, "disk.img")},format=raw,if=none,id=disk,snapshot=on`],
      ...["-device", "nvme,drive=disk,serial=lab", "-device", "virtio-rng-pci"],
      "-nic",
      `user,model=virtio-net-pci,ipv6=off,hostfwd=tcp:127.0.0.1:${port}-:22,hostfwd=tcp:127.0.0.1:${forwardedPort}-:${servicePort}`,
    ],
    { stdio: ["ignore", "ignore", "inherit"] },
  );
  const exited = once(qemu, "exit");
  const stop = async () => {
    qemu.kill();
    await exited;
  };
  const ssh = [
    ...["ssh", "-F", "none", "-i", identityFile, "-p", String(port), "-o", "BatchMode=yes"],
    ...["-o", `UserKnownHostsFile=${knownHosts}`, "-o", "ConnectTimeout=30", "deploy@127.0.0.1"],
  ] as const;
  const sudo = (script: string) => run([...ssh, "sudo -n sh -eus"], { stdin: script, timeoutSeconds: 900 });
  let bootId = "";
  const waitForNextBoot = async () => {
    const deadline = Date.now() + bootSeconds * 1000;
    const readConsole = () => readFile(consoleLog, "utf8").catch(() => "");
    while (
      qemu.exitCode === null &&
      Date.now() < deadline &&
      !(await readConsole()).includes("Kernel panic")
    ) {
      const id = await sudo("cat /proc/sys/kernel/random/boot_id").catch(() => bootId);
      if (id !== bootId) {
        bootId = id;
        return;
      }
      await sleep(5000);
    }
    await stop();
    const output = lastLines(await readConsole(), 20);
    throw new Error(
      `the virtual machine exited, panicked, or refused SSH logins for ${bootSeconds} s\n${output}`,
    );
  };
  await waitForNextBoot();
  return {
    server: {
      address: "10.0.2.15",
      hostKey,
      ssh: { host: "127.0.0.1", port, user: "deploy" },
      arch: "amd64",
      zone: "a",
      cpus: 2,
      memory: "2GiB",
      disk: "20GiB",
    },
    forwardedPort,
    sudo,
    async copy(...paths) {
      const tar = spawn("tar", ["-cP", "--dereference", ...paths], { stdio: ["ignore", "pipe", "inherit"] });
      await run([...ssh, "sudo -n tar -xP"], { stdin: tar.stdout, timeoutSeconds: 1800 });
    },
    async reboot() {
      // The delay lets ssh exit first.
      await sudo("systemd-run --on-active=2 --timer-property=AccuracySec=1s systemctl reboot");
      await waitForNextBoot();
    },
    stop,
  };
}

/** Returns the directory with the disk image, the kernel and the public host key. */
async function ensureImage(onLine: (line: string) => void): Promise<string> {
  const script = await readFile(join(import.meta.dirname, "configure.sh"), "utf8");
  const folder = cachePath("vm", sha256(suite + script).slice(0, 12));
  if (existsSync(folder)) return folder;
  if (process.getuid?.() !== 0 || process.arch !== "x64")
    throw new Error("the virtual machine's disk is built by debootstrap. Run the test as root on amd64");
  onLine(`building the disk image of Debian ${suite} (first run only)`);
  const work = `${folder}.partial`;
  const root = join(work, "root");
  await rm(work, { recursive: true, force: true });
  await mkdir(root, { recursive: true });
  await run(["debootstrap", "--variant=minbase", suite, root, ...(await machineMirror())], {
    timeoutSeconds: 3600,
  });
  // Package scripts need /proc. In their own namespaces they can leave behind neither mounts nor processes.
  await run(["unshare", "--fork", "--pid", `--mount-proc=${root}/proc`, "chroot", root, "sh", "-c", script], {
    env: { TMPDIR: "/tmp", LC_ALL: "C" },
    timeoutSeconds: 3600,
  });
  await copyFile(join(root, "boot/vmlinuz"), join(work, "vmlinuz"));
  await copyFile(join(root, "etc/ssh/ssh_host_ed25519_key.pub"), join(work, "host-key.pub"));
  await run(["mkfs.ext4", "-q", "-d", root, join(work, "disk.img"), "24G"]);
  await rm(root, { recursive: true });
  await rename(work, folder);
  return folder;
}
