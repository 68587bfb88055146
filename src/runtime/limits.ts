const MiB = 1024 * 1024;

/**
 * Timeouts and size limits for requests to a server. If a server hangs, is slow or sends too much data, only the
 * request to that server fails. A healthy server stays within these limits even under load.
 */
export const limits = {
  /** Timeout of one connection attempt (TCP, handshake and login). Pulumi's command provider uses the same value. */
  dialSeconds: 15,
  /** Timeout for opening a channel. sshd needs milliseconds, but four lost packets in a TCP handshake take 15 s. */
  openSeconds: 15,
  /** How long a refused session is retried. Another client may be using all of the server's sessions. */
  refusedSeconds: 10,
  /** Timeout of a command that reads state or writes a few bytes. Under load, Docker can take seconds to respond. */
  commandSeconds: 120,
  /** Timeout for the CLI to inspect a server and all its services. Docker's first response alone may take 20 s. */
  lookSeconds: 60,
  /** Timeout of a mutating Docker call. Deleting a ledger takes minutes on a slow disk. */
  dockerSeconds: 300,
  /** Maximum time between progress messages of an image pull. Docker sends none while it verifies a large layer. */
  pullSilenceSeconds: 600,
  /** Timeout of a command in a container, including the start-up time of the Docker CLI. */
  programSeconds: 60,
  /** Timeout for reading a container's last log lines for an error message. */
  logSeconds: 20,
  /** Timeout of a script that prepares a server. Installing Docker through a slow mirror takes minutes. */
  installSeconds: 1800,
  /** Timeout for uploading images or a vendor package. At 100 Mbit/s, 45 GB take one hour. */
  transferSeconds: 3600,
  /** Timeout of a `kill` on the server, which normally takes under a second. On timeout, the connection is dropped. */
  killSeconds: 5,
  /** The grace period between TERM and KILL. */
  graceSeconds: 2,
  /** Timeout of a lease request, including the login. After this time, the server counts as unreachable. */
  leaseAnswerSeconds: 15,
  /** Timeout of a Kubernetes API request. The API server waits up to 30 s for an admission webhook. */
  apiSeconds: 35,
  /** Timeout for a service's response to a health check. */
  answerSeconds: 5,
  /** Timeout for the first byte of a block. A node reads and encodes the whole block before it responds. */
  blockSeconds: 20,
  /** The minimum transfer rate of a gRPC response: 2 Mbit/s. */
  grpcBytesPerSecond: MiB / 4,
  /** Maximum size of a gRPC message. Nodes send and accept up to 100 MiB by default. */
  grpcBytes: 100 * MiB,
  /** Maximum size of a container's log. Containers retain five log files of 50 MB. */
  logBytes: 300 * MiB,
  /** Maximum size of buffered output. The largest expected output, the status of 100 containers, is under 1 MiB. */
  outputBytes: 16 * MiB,
} as const;

/** Disables a command's timeout. The caller must have another way to stop the command. */
export const noLimit: number = Number.POSITIVE_INFINITY;
