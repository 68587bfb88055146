import { type ProcessResult, type RunOptions, run, tryRun } from "../../src/runtime/process.js";

/** Runs the Docker CLI against the local engine. Throws with the last output lines on failure. */
export function docker(args: readonly string[], options: RunOptions = {}): Promise<string> {
  return run(["docker", ...args], options);
}

/** Like {@link docker}, but returns a failure instead of throwing. */
export function tryDocker(args: readonly string[], options: RunOptions = {}): Promise<ProcessResult> {
  return tryRun(["docker", ...args], options);
}

/** Runs a shell script as root in a lab host. It uses `docker exec`, so it also works while sshd is down. */
export function execInHost(container: string, script: string, options: RunOptions = {}): Promise<string> {
  return docker(["exec", "-i", container, "bash", "-s"], { ...options, stdin: `set -eu\n${script}\n` });
}

/** Throws an error with a remedy if no Docker engine responds. */
export async function requireEngine(): Promise<void> {
  const version = await tryDocker(["version", "--format", "{{.Server.Version}}"], { timeoutSeconds: 20 });
  if (version.code !== 0) {
    throw new Error("no Docker engine responds on this machine. Run: npm run setup -- --only engine");
  }
}
