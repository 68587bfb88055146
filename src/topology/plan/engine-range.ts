/** The Docker Engine versions that a network supports. */
export interface EngineRange {
  /** Oldest version, e.g. `20.10`. */
  readonly minimum: string;
  /** The rationale, for error messages. */
  readonly reason: string;
}

/** The oldest tested Docker Engine version, as shipped by Debian 11 and 12. */
export const oldestEngine = "20.10";

/**
 * The first release whose seccomp profile lets glibc 2.34 and later create threads (`clone3`). The published images of
 * Fabric, ZooKeeper and CouchDB need that. Distributions have added the fix to older releases.
 */
export const oldestUnpatchedEngine = "20.10.10";

/** What Go, the JVM and Erlang log on an older engine. */
export const threadsDenied = {
  pattern: /(pthread_create failed|Failed to create thread)(: Operation not permitted| \(EPERM\))/,
  explanation: `the container may not create threads, because its seccomp profile denies clone3. Upgrade Docker Engine to ${oldestUnpatchedEngine} or later, or allow clone3 in your own profile`,
} as const;
