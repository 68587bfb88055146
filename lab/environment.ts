import { existsSync } from "node:fs";
import { quote } from "../hosts/ssh/index.js";
import { toolEnvironment } from "../ops/tool-environment.js";
import { ensureAgent } from "./agent.js";
import { kubeconfigFile } from "./kubernetes/folder.js";

/** {@link toolEnvironment} with the lab's cluster, and an ssh agent with the lab's key (started when none of ours runs). */
export async function labEnvironment(): Promise<Record<string, string>> {
  const { socket } = await ensureAgent();
  return {
    ...toolEnvironment(),
    SSH_AUTH_SOCK: socket,
    ...(existsSync(kubeconfigFile) ? { KUBECONFIG: kubeconfigFile } : {}),
  };
}

/** An environment as a POSIX shell takes it in. */
export function exportLines(environment: Readonly<Record<string, string>>): string {
  return Object.entries(environment)
    .map(([name, value]) => `export ${name}=${quote(value)}\n`)
    .join("");
}
