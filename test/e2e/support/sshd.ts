import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { docker, tryDocker } from "../../../dev/lab/docker.js";
import { ensureHostImage } from "../../../dev/lab/host-image.js";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";
import type { SshTarget } from "../../../src/runtime/ssh/target.js";
import { freePort } from "../../support/runtime/ports.js";
import { sshdConfig } from "../../support/runtime/sshd.js";

// The name is unique per checkout and worker, because leftover containers are removed by name.
const name = `consortium-lab-sshd-${sha256(checkoutPath()).slice(0, 8)}-${process.env.VITEST_POOL_ID}`;

/** The local machine as a server: OpenSSH in a container of the lab's host image, with the local Docker engine. */
export interface MachineServer {
  readonly target: SshTarget;
  /** Returns the number of logins so far. */
  logins(): Promise<number>;
  /** Returns the number of open connections, authenticated or not. */
  connections(): Promise<number>;
  close(): Promise<void>;
}

/**
 * Starts the server with OpenSSH's default limits. The local machine is not modified and needs no sshd.
 * @param folder directory for its keys, mounted at the same path
 */
export async function startMachineServer(folder: string, authorized: string): Promise<MachineServer> {
  const reference = await ensureHostImage(console.log);
  const own = join(folder, "sshd");
  mkdirSync(own, { mode: 0o700 });
  await run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", join(own, "host")]);
  writeFileSync(join(own, "authorized"), `${authorized}\n`, { mode: 0o600 });
  const port = await freePort();
  const files = { hostKey: join(own, "host"), authorized: join(own, "authorized") };
  writeFileSync(join(own, "config"), sshdConfig({ port, ...files }));
  await tryDocker(["rm", "--force", name]);
  await docker([
    ...["run", "--detach", `--name=${name}`, "--network=host"],
    ...[`--volume=${folder}:${folder}`, "--volume=/var/run/docker.sock:/var/run/docker.sock"],
    ...["--entrypoint=/bin/sh", reference],
    ...["-c", 'mkdir -p /run/sshd && exec /usr/sbin/sshd -D -e -f "$0"', join(own, "config")],
  ]);
  await until(`port ${port} of ${name} to open`, async () => {
    const probe = `exec 3<>/dev/tcp/127.0.0.1/${port}`;
    return (await tryDocker(["exec", name, "bash", "-c", probe])).code === 0;
  });
  return {
    target: {
      host: "127.0.0.1",
      port,
      user: "root",
      hostKey: readFileSync(join(own, "host.pub"), "utf8").trim(),
    },
    async logins() {
      const { stdout, stderr } = await tryDocker(["logs", name]);
      return `${stdout}${stderr}`.match(/^Accepted publickey/gm)?.length ?? 0;
    },
    async connections() {
      const table = await docker(["exec", name, "cat", "/proc/net/tcp"]);
      // Address, port and state in hexadecimal; 01 is ESTABLISHED.
      const open = new RegExp(`^ *\\d+: [0-9A-F]+:${hexadecimal(port)} [0-9A-F:]+ 01 `, "gm");
      return table.match(open)?.length ?? 0;
    },
    async close() {
      await docker(["rm", "--force", "--volumes", name]);
    },
  };
}

function hexadecimal(port: number): string {
  return port.toString(16).toUpperCase().padStart(4, "0");
}

async function until(what: string, probe: () => Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 30_000;
  while (!(await probe())) {
    if (Date.now() > deadline) throw new Error(`timed out after 30 s waiting for ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
