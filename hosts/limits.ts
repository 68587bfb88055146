const MiB = 1024 * 1024;

/**
 * How long one server may keep us waiting, and how much it may send. A server that is stuck, slow or floods us fails what
 * was asked of it, and nothing else. No limit is one that a healthy server on a loaded machine reaches.
 */
export const limits = {
  /** One dial: TCP, handshake and login. The same as in Pulumi's command provider. */
  dialSeconds: 15,
  /** The answer to a request for a channel. sshd needs milliseconds; four lost packets of a TCP handshake cost 15 s. */
  openSeconds: 15,
  /** A refused session is tried again for so long: another client may hold the server's sessions. */
  refusedSeconds: 10,
  /** A command that looks, or writes a few bytes. Docker on a loaded machine takes seconds for that. */
  commandSeconds: 120,
  /** One look of a person's verb at a server, with everything on it. Docker gets 20 s of it for its first answer. */
  lookSeconds: 60,
  /** Docker's answer to a call that changes something. Deleting the data of a ledger takes minutes on a slow disk. */
  dockerSeconds: 300,
  /** Between two words about a pull. Docker says nothing while it checks a layer of gigabytes. */
  pullSilenceSeconds: 600,
  /** A program in a container, and Docker's program that starts it. */
  programSeconds: 60,
  /** The last log lines of a container, for a message about something that has failed already. */
  logSeconds: 20,
  /** A script that prepares a server. Installing Docker through a slow mirror takes minutes. */
  installSeconds: 1800,
  /** A command that receives images or a vendor's package: an hour carries 45 GB at 100 Mbit/s. */
  transferSeconds: 3600,
  /** A `kill` on the server. It reads /proc and takes less than a second; after this the connection is dropped. */
  killSeconds: 5,
  /** Between TERM and KILL, for a program to clean up. */
  graceSeconds: 2,
  /** A server's answer about who may change a quorum, its login included. Without one it counts as unreachable. */
  leaseAnswerSeconds: 15,
  /** An answer of Kubernetes' API server. It gives an admission webhook up to 30 s. */
  apiSeconds: 35,
  /** A service's answer to a health request. */
  answerSeconds: 5,
  /** Until the first byte of a block, which a node reads from disk and encodes whole. */
  blockSeconds: 20,
  /** The slowest transfer of a gRPC answer that is waited for: 2 Mbit/s. */
  grpcBytesPerSecond: MiB / 4,
  /** One gRPC message. Nodes send and accept up to 100 MiB by default. */
  grpcBytes: 100 * MiB,
  /** One container's whole log. Our containers keep five files of 50 MB. */
  logBytes: 300 * MiB,
  /** Output that is collected in memory. The longest that we ask for, a status of 100 containers, is under 1 MiB. */
  outputBytes: 16 * MiB,
} as const;

/** For commands that last as long as their user wants. Whoever uses it has another way to end them. */
export const noLimit: number = Number.POSITIVE_INFINITY;
