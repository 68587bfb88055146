import { spawn } from "node:child_process";
import { readFile } from "node:fs/promises";
import { parse } from "yaml";
import { quote } from "../../src/runtime/ssh/index.js";
import { ensureAgent } from "./agent.js";
import type { Inventory } from "./inventory.js";
import { inventoryFile, knownHostsFile } from "./lab.js";

/** Runs ssh to a host with the lab's key and pinned host keys, in this terminal. Returns its exit status. */
export async function login(
  host: string,
  user: string | undefined,
  command: readonly string[],
): Promise<number> {
  const text = await readFile(inventoryFile, "utf8").catch(() => "{}");
  const inventory = parse(text) as Inventory;
  const server = inventory[host];
  if (!server)
    throw new Error(
      `${inventoryFile} has no host ${host}. Running hosts: ${Object.keys(inventory).join(", ") || "none"}`,
    );
  const { socket } = await ensureAgent();
  const options = ["-o", `UserKnownHostsFile=${knownHostsFile}`, "-o", "StrictHostKeyChecking=yes"];
  const jump = inventory[server.ssh.jump ?? ""];
  const proxy = jump && ["ssh", ...options, "-W", "%h:%p", `${jump.ssh.user}@${jump.address}`].map(quote);
  const args = [
    ...options,
    ...(proxy ? ["-o", `ProxyCommand=${proxy.join(" ")}`] : []),
    `${user ?? server.ssh.user}@${server.address}`,
  ];
  const child = spawn("ssh", [...args, ...command], {
    stdio: "inherit",
    env: { ...process.env, SSH_AUTH_SOCK: socket },
  });
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) => resolve(code ?? 255));
  });
}
