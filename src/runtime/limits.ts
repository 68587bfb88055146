const MiB = 1024 * 1024;

/**
 * Timeouts and size limits per server. A server that hangs, is slow or sends too much fails only its own request.
 * A healthy server under load stays within all of them.
 */
export const limits = {
  /** One connection attempt: TCP, handshake and login. The same as in Pulumi's command provider. */
  dialSeconds: 15,
  /** Opening a channel. sshd needs milliseconds, but four lost packets in a TCP handshake cost 15 s. */
  openSeconds: 15,
  /** Retry period for a refused session. Another client may be using all of the server's sessions. */
  refusedSeconds: 10,
  /** A command that reads state or writes a few bytes. Docker can take seconds for that under load. */
  commandSeconds: 120,
  /** A CLI command's inspection of a server and all its services. Docker's first response alone may take 20 s. */
  lookSeconds: 60,
  /** A mutating Docker call. Deleting a ledger takes minutes on a slow disk. */
  dockerSeconds: 300,
  /** The gap between two progress messages of a pull. Docker sends none while it verifies a multi-gigabyte layer. */
  pullSilenceSeconds: 600,
  /** A command in a container, including the Docker CLI that starts it. */
  programSeconds: 60,
  /** Reading a container's last log lines for an error message. */
  logSeconds: 20,
  /** A script that prepares a server. Installing Docker through a slow mirror takes minutes. */
  installSeconds: 1800,
  /** An upload of images or a vendor package. At 100 Mbit/s, 45 GB take one hour. */
  transferSeconds: 3600,
  /** A `kill` on the server, which normally takes less than a second. On timeout, the connection is dropped. */
  killSeconds: 5,
  /** The grace period between TERM and KILL. */
  graceSeconds: 2,
  /** A lease request to a server, including the login. After this time, the server counts as unreachable. */
  leaseAnswerSeconds: 15,
  /** A Kubernetes API request. The API server allows an admission webhook up to 30 s. */
  apiSeconds: 35,
  /** A service's response to a health check. */
  answerSeconds: 5,
  /** The wait for the first byte of a block. A node reads and encodes the whole block before it responds. */
  blockSeconds: 20,
  /** The minimum transfer rate of a gRPC response: 2 Mbit/s. */
  grpcBytesPerSecond: MiB / 4,
  /** One gRPC message. Nodes send and accept up to 100 MiB by default. */
  grpcBytes: 100 * MiB,
  /** One container's whole log. Containers retain five log files of 50 MB. */
  logBytes: 300 * MiB,
  /** Output that is buffered in memory. The largest expected output, the status of 100 containers, is under 1 MiB. */
  outputBytes: 16 * MiB,
} as const;

/** For commands without a timeout. The caller must have another way to stop them. */
export const noLimit: number = Number.POSITIVE_INFINITY;
