import type { ConnectionPool } from "./connection-pool.js";
import { connectApi } from "./kubernetes/api.js";
import { pathOf } from "./kubernetes/paths.js";
import { openClaim, type PodTemplate } from "./kubernetes/volume.js";
import { limits } from "./limits.js";
import { type HostOrPod, isPod } from "./pod.js";
import { asRoot, outputOf } from "./shell.js";
import type { ExecOptions, ExecResult } from "./ssh/index.js";
import { quote } from "./ssh/quote.js";
import { volumeDirectory } from "./volume-directory.js";

/** The data volume of a service. */
export interface ServiceVolume {
  /** Name of the service. */
  readonly name: string;
  readonly container: string;
  readonly server: HostOrPod;
  /** Name of the Docker volume or PersistentVolumeClaim. */
  readonly volume: string;
  /** Mount path in the container. */
  readonly path: string;
  /** The pod template that provides a helper pod's image and security context. Default: the deployed workload's. */
  readonly template?: PodTemplate | undefined;
}

/** Runs a shell script in a volume's root directory and returns its output. @throws Error when it fails */
export type VolumeShell = (
  script: string,
  options?: Pick<ExecOptions, "stdin" | "timeoutSeconds">,
) => Promise<Buffer>;

/** Opens a volume. Returns undefined if the volume does not exist. @throws Error if the volume is unreachable */
export type OpenVolume = (volume: ServiceVolume) => Promise<VolumeShell | undefined>;

/** Maximum output of a script: twice the size of a block file, which is the largest file that is read. */
const outputBytes = 128 * 1024 ** 2;

/**
 * Gives `work` access to the volumes of running or stopped services: as root on a server, or through a helper pod.
 * @param access with `inspect`, no helper pod is created. With `write`, unbound PVCs are provisioned
 */
export async function withVolumes<T>(
  connections: Pick<ConnectionPool, "to">,
  access: "inspect" | "read" | "write",
  work: (open: OpenVolume) => Promise<T>,
): Promise<T> {
  const cleanups: (() => Promise<void>)[] = [];
  const open: OpenVolume = async (target) => {
    const { server, volume } = target;
    if (isPod(server)) {
      const exec = await openClaim({ ...target, server }, access, (cleanup) => cleanups.push(cleanup));
      return exec && shellOver(target, target.path, exec);
    }
    const connection = await connections.to(server);
    const exec: Exec = (script, options) => connection.exec(asRoot(server.ssh.user, script), options);
    const found = await exec(mountpointScript(volume), { timeoutSeconds: limits.logSeconds });
    const mountpoint = outputOf(server.name, `inspecting volume ${volume}`, found).trim();
    return mountpoint === "" ? undefined : shellOver(target, mountpoint, exec);
  };
  try {
    return await work(open);
  } finally {
    await Promise.allSettled(cleanups.map((cleanup) => cleanup()));
  }
}

/** Checks whether a volume or claim exists, with or without data. */
export async function volumeExists(
  target: ServiceVolume,
  connections: Pick<ConnectionPool, "to">,
): Promise<boolean> {
  const { server, volume } = target;
  if (!isPod(server))
    return withVolumes(connections, "inspect", async (open) => (await open(target)) !== undefined);
  const api = await connectApi(server.cluster);
  return (await api.get(pathOf(server.cluster.namespace, "PersistentVolumeClaim", volume))) !== undefined;
}

type Exec = (script: string, options: ExecOptions) => Promise<ExecResult>;

/** Returns a script that prints a volume's mount point, or nothing for a missing volume. Fails if Docker is down. */
function mountpointScript(volume: string): string {
  return `command -v docker >/dev/null || exit 0
${volumeDirectory(volume)} || docker volume ls -q >/dev/null`;
}

function shellOver({ server, volume }: ServiceVolume, directory: string, exec: Exec): VolumeShell {
  return async (script, options) => {
    const chunks: Buffer[] = [];
    const overflow = new AbortController();
    let bytes = 0;
    const result = await exec(`set -eu; export LC_ALL=C; cd ${quote(directory)}\n${script}`, {
      ...options,
      signal: overflow.signal,
      onStdout(chunk) {
        bytes += chunk.length;
        if (bytes > outputBytes) overflow.abort();
        else chunks.push(chunk);
      },
    });
    overflow.signal.throwIfAborted();
    outputOf(server.name, `a command in volume ${volume}`, result);
    return Buffer.concat(chunks);
  };
}
