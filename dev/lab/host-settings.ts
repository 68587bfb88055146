import { z } from "zod";

/** How a host differs from the default: a public address on its interface, root login and the release's Docker. */
export const hostSettings = z.strictObject({
  /** Puts the host behind one-to-one NAT. Only with `hairpin` can the host reach its own public address. */
  nat: z.enum(["plain", "hairpin"]).optional(),
  /** Name of the jump host. The host then drops all packets from this machine. */
  jump: z.string().optional(),
  /** The only user who may log in. */
  user: z.literal("deploy").optional(),
  /** Runs a current Docker with the containerd image store. */
  engine: z.literal("current").optional(),
  /** Runs a current OpenSSH. */
  sshd: z.literal("current").optional(),
  /** Content of the engine's daemon.json. */
  daemon: z.record(z.string(), z.unknown()).optional(),
});
export type HostSettings = z.infer<typeof hostSettings>;

/** Returns the container label for the settings. Equal settings have equal labels, and the defaults have `{}`. */
export function settingsLabelOf({ nat, jump, user, engine, sshd, daemon }: HostSettings): string {
  return JSON.stringify({ nat, jump, user, engine, sshd, daemon });
}

/** Returns the variables that host/init.sh reads, as `NAME=value`. */
export function settingsEnvironment(settings: HostSettings, privateAddress: string): string[] {
  const { nat, jump, user, engine, daemon } = settings;
  const features = { "containerd-snapshotter": true, ...Object(daemon?.features) };
  const daemonJson = engine ? { ...daemon, features } : daemon;
  return [
    ...(nat ? [`LAB_NAT=${nat}`, `LAB_PRIVATE_ADDRESS=${privateAddress}`] : []),
    ...(jump ? ["LAB_DROP_OPERATOR=1"] : []),
    ...(user ? [`LAB_USERS=${user}`] : []),
    ...(daemonJson ? [`LAB_DAEMON_JSON=${JSON.stringify(daemonJson)}`] : []),
  ];
}
