const MiB = 1024 * 1024;

/** An environment variable instead of a setting, so that it applies to `destroy` and changes no resource input. */
const factorVariable = "CONSORTIUM_TIMEOUT_FACTOR";

const factor = readFactor(process.env[factorVariable] || "1");

function readFactor(text: string): number {
  if (Number(text) >= 1 && Number(text) <= 100) return Number(text);
  process.stderr.write(
    `warning: ${factorVariable}=${text} is ignored; set it to a number from 1 to 100, e.g. 3\n`,
  );
  return 1;
}

/** Multiplies a timeout by the operator's `CONSORTIUM_TIMEOUT_FACTOR` (default 1). */
export function scaled(seconds: number): number {
  return factor === 1 ? seconds : Math.ceil(seconds * factor);
}

/** The remedy for a server that was reached, but did not finish in time. */
export const slowRemedy = `if the server is only slow, allow more time: export ${factorVariable}=${Math.min(100, Math.ceil(factor * 3))}`;

/**
 * Timeouts and size limits for requests to a server. If a server hangs, is slow or sends too much data, only the
 * request to that server fails. A healthy server stays within these limits even under load.
 */
export const limits = {
  /** Timeout of one connection attempt (TCP, handshake and login). Pulumi's command provider uses the same value. */
  dialSeconds: scaled(15),
  /** Timeout of a TLS handshake. A machine whose JVMs are all starting needs several seconds. */
  handshakeSeconds: scaled(20),
  /** Timeout for opening a channel. sshd needs milliseconds, but four lost packets in a TCP handshake take 15 s. */
  openSeconds: scaled(15),
  /** How long a refused session is retried. Another client may be using all of the server's sessions. */
  refusedSeconds: scaled(10),
  /** Timeout of a command that reads state or writes a few bytes. Under load, Docker can take seconds to respond. */
  commandSeconds: scaled(120),
  /** Timeout for the CLI to inspect a server and all its services. Docker's first response alone may take 20 s. */
  lookSeconds: scaled(60),
  /** Timeout of a mutating Docker call. Deleting a ledger takes minutes on a slow disk. */
  dockerSeconds: scaled(300),
  /** Maximum time between progress messages of an image pull. Docker sends none while it verifies a large layer. */
  pullSilenceSeconds: scaled(600),
  /** Timeout of a command in a container, including the start-up time of the Docker CLI. */
  programSeconds: scaled(60),
  /** Timeout for reading a container's last log lines for an error message. */
  logSeconds: scaled(20),
  /** Timeout of a script that prepares a server. Installing Docker through a slow mirror takes minutes. */
  installSeconds: scaled(1800),
  /** Timeout for uploading images or a vendor package. At 100 Mbit/s, 45 GB take one hour. */
  transferSeconds: scaled(3600),
  /** Timeout of a `kill` on the server, which normally takes under a second. On timeout, the connection is dropped. */
  killSeconds: scaled(5),
  /** The grace period between TERM and KILL. */
  graceSeconds: 2,
  /** Timeout of a lease request, including the login. It is not scaled, because a lease expires after a fixed time. */
  leaseAnswerSeconds: 15,
  /** Timeout of a Kubernetes API request. The API server waits up to 30 s for an admission webhook. */
  apiSeconds: scaled(35),
  /** Timeout of a kubeconfig's credential plugin, which may wait for the user to log in with a browser. */
  loginSeconds: 600,
  /** Timeout for a service's response to a health check. */
  answerSeconds: scaled(5),
  /** Timeout of a write and its flush. A node flushes every block, so a slower disk stalls it too. */
  diskSeconds: scaled(10),
  /** Timeout of a TLS handshake and one request between two nodes. */
  pathSeconds: scaled(10),
  /** Timeout for the first byte of a block. A node reads and encodes the whole block before it responds. */
  blockSeconds: scaled(20),
  /** The minimum transfer rate of a gRPC response: 2 Mbit/s. */
  grpcBytesPerSecond: MiB / scaled(4),
  /** Maximum size of a gRPC message. Nodes send and accept up to 100 MiB by default. */
  grpcBytes: 100 * MiB,
  /** Maximum size of a container's log. Containers retain five log files of 50 MB. */
  logBytes: 300 * MiB,
  /** Maximum size of buffered output. The largest expected output, the status of 100 containers, is under 1 MiB. */
  outputBytes: 16 * MiB,
} as const;

/** Disables a command's timeout. The caller must have another way to stop the command. */
export const noLimit: number = Number.POSITIVE_INFINITY;
