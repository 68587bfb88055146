/** Bit of CAP_SYS_RESOURCE in a capability mask (linux/capability.h). */
const sysResource = 24n;

/**
 * Returns the Docker flags that give a host container full privileges. `--privileged` fails if this machine lacks a
 * capability (some small VMs lack CAP_SYS_RESOURCE); in that case all other capabilities are added explicitly.
 */
export function privilegeArguments(procStatus: string): string[] {
  // The bounding set, unlike the effective set, is the same for every user.
  const mask = /^CapBnd:\s*([0-9a-f]+)$/m.exec(procStatus)?.[1];
  if (mask === undefined || (BigInt(`0x${mask}`) >> sysResource) & 1n) return ["--privileged"];
  return [
    "--cap-add=ALL",
    "--cap-drop=SYS_RESOURCE",
    "--security-opt=seccomp=unconfined",
    "--security-opt=apparmor=unconfined",
    "--device-cgroup-rule=b 7:* rwm",
    "--device-cgroup-rule=c 10:237 rwm",
  ];
}

/** Returns a host's cgroup flags. A host shares this machine's cgroups on v1, and gets a private namespace on v2. */
export function cgroupArguments(version: 1 | 2): string[] {
  return version === 1 ? ["--volume=/sys/fs/cgroup:/sys/fs/cgroup:rw"] : ["--cgroupns=private"];
}
