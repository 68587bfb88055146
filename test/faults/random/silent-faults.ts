/** Faults in which every node keeps running and answering, on the lab's hosts and on its cluster. */

import { controlPlane } from "../../../dev/lab/kubernetes/machines.js";
import { runOnMachine } from "../../../dev/lab/kubernetes/on-machine.js";
import { status } from "../../../dev/lab/kubernetes/status.js";
import { objectName } from "../../../src/runtime/kubernetes/names.js";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import { onHost } from "../../e2e/support/hosts.js";
import { kubectlInNamespace } from "../cluster.js";
import type { TestEnvironment } from "../test-environment.js";
import type { Fault } from "./overlap.js";

/** The server or cluster node of a member. */
interface Machine {
  run(script: string): Promise<string>;
  /** The mount point of the disk with all its volumes. */
  readonly disk: string;
  /** A shell word for the directory of the member's volume. */
  readonly volume: string;
  /** The iptables chain and matches for the packets that its nodes send to those on other machines. */
  readonly outgoing: string;
}

export type FindMachine = (member: string) => Promise<Machine>;

const mountDisk = (directory: string) => `truncate -s 30G /var/tmp/volumes.ext4
mkfs.ext4 -q /var/tmp/volumes.ext4
mkdir -p ${directory}
mount -o loop /var/tmp/volumes.ext4 ${directory}`;

/**
 * Gives the volumes of each server a file system of their own, which can be frozen without Docker's. It must precede
 * the first update.
 * @param rebooted a server that gets none, because it would lose the mount
 */
export async function serverDisks(testEnv: TestEnvironment, rebooted: string): Promise<FindMachine> {
  const disk = "/var/lib/docker/volumes";
  const devices = `for n in $(seq 0 63); do [ -e /dev/loop$n ] || mknod /dev/loop$n b 7 $n; done
[ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237`;
  for (const host of testEnv.hosts.filter((one) => one !== rebooted))
    await onHost(host, `${devices}\n${mountDisk(disk)}`);
  const { services, servers } = await testEnv.plan();
  return async (member) => {
    const { server = "", volumes = [] } = services.find(({ name }) => name === member) ?? {};
    const others = servers.flatMap(({ name, address }) => (name === server ? [] : address));
    return {
      run: (script) => onHost(server, script),
      disk,
      volume: `"$(${volumeDirectory(volumes[0]?.name ?? "")})"`,
      outgoing: `OUTPUT --destination ${others}`,
    };
  };
}

/** Like {@link serverDisks}, on the cluster. Its nodes otherwise keep their volumes on this machine's file system. */
export async function clusterDisks({ stack }: TestEnvironment): Promise<FindMachine> {
  const disk = "/var/lib/volumes";
  for (const { name } of (await status()).filter((one) => one.name !== controlPlane)) {
    const device = await runOnMachine(name, `${mountDisk(disk)}\nfindmnt -no SOURCE ${disk}`);
    // The control plane creates and deletes the volumes' directories.
    await runOnMachine(controlPlane, `mount ${device.trim()} /run/cluster/${name}/lib/volumes`);
  }
  return async (member) => {
    const claim = `pvc/${stack.name}-${objectName(member)}-ledger`;
    const volume = await kubectlInNamespace(`get ${claim} --output=jsonpath={.spec.volumeName}`);
    const node = await kubectlInNamespace(`get pv/${volume} --output=jsonpath={.metadata.labels.node}`);
    return {
      run: (script) => runOnMachine(node, script),
      disk,
      volume: `${disk}/${volume}`,
      outgoing: "FORWARD --out-interface eth0 --destination 10.244.0.0/16",
    };
  };
}

/** Thaws a disk even if the test is killed, because nothing can end a process that writes to a frozen one. */
const thawSeconds = 600;

export const damagedBlock = "damage an old block of";

/** @param collection a name that only the transactions of `channel` contain, and no header or metadata of a block */
export function silentFaults(find: FindMachine, channel: string, collection: string): Record<string, Fault> {
  return {
    async "freeze the disk of"(member) {
      const { run, disk } = await find(member);
      // fsfreeze acts on the file system of any directory, which could be this machine's own.
      await run(`findmnt -no SOURCE --mountpoint ${disk} | grep -qx '/dev/loop[0-9]*'
setsid -f sh -c 'sleep ${thawSeconds}; fsfreeze --unfreeze ${disk}' </dev/null >/dev/null 2>&1
fsfreeze --freeze ${disk}`);
      return () => run(`fsfreeze --unfreeze ${disk}`);
    },
    // The connections that other machines open keep working.
    async "block the outgoing connections of"(member) {
      const { run, outgoing } = await find(member);
      const rule = `${outgoing} --match conntrack --ctdir ORIGINAL --jump DROP`;
      await run(`iptables --wait --insert ${rule}`);
      return () => run(`iptables --wait --delete ${rule}`);
    },
    async [damagedBlock](member) {
      const { run, volume } = await find(member);
      await run(`volume=${volume}
file=$(find "$volume" -path '*/chains/${channel}/blockfile_000000')
at=$(grep -abo ${collection} "$file" | awk -F: '{ at[NR] = $1 } END { print at[int(NR / 3)] }')
[ -n "$at" ]
printf XXXXXXXX | dd of="$file" bs=1 seek=$((at - 4)) conv=notrunc 2>&1`);
      return undefined;
    },
  };
}
