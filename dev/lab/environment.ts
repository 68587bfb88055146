import { existsSync } from "node:fs";
import { quote } from "../../src/runtime/ssh/index.js";
import { toolEnvironment } from "../tools/environment.js";
import { ensureAgent } from "./agent.js";
import { kubeconfigFile } from "./kubernetes/folder.js";

/** Returns {@link toolEnvironment} plus the lab's kubeconfig and ssh-agent. Starts the agent if needed. */
export async function labEnvironment(): Promise<Record<string, string>> {
  const { socket } = await ensureAgent();
  return {
    ...toolEnvironment(),
    SSH_AUTH_SOCK: socket,
    ...(existsSync(kubeconfigFile) ? { KUBECONFIG: kubeconfigFile } : {}),
  };
}

/** Renders an environment as POSIX shell `export` lines. */
export function exportLines(environment: Readonly<Record<string, string>>): string {
  return Object.entries(environment)
    .map(([name, value]) => `export ${name}=${quote(value)}\n`)
    .join("");
}
