import { setTimeout as sleep } from "node:timers/promises";
import { ConnectionPool, failFast } from "../runtime/connection-pool.js";
import type { Host } from "../runtime/host.js";
import { rootShell } from "../runtime/shell.js";
import { commandLine, quote } from "../runtime/ssh/index.js";
import type { Action } from "./action.js";
import { recordStoreOf } from "./records/open.js";
import type { SignalsSpec } from "./silences.js";

/** A stuck server must not delay the next renewal until the silences on the others have expired. */
const writeSeconds = 15;

/** Writes signals on all their servers. @throws Error with the first failure */
export async function writeSignals(spec: SignalsSpec, connections: ConnectionPool): Promise<void> {
  const timeout = sleep(writeSeconds * 1000, undefined, { ref: false }).then(() => {
    throw new Error(`no response within ${writeSeconds} s`);
  });
  await Promise.race([recordStoreOf(spec, connections).signal(spec.signals), timeout]);
}

/** {@link writeSignals} as an action. */
export const announceWork: Action<SignalsSpec> = {
  run: (spec) => ConnectionPool.during((connections) => writeSignals(spec, connections), failFast),
};

/** Runs `amtool check-config` in Alertmanager's image, so that an invalid configuration leaves the old container running. */
export const checkAlertmanager: Action<
  { readonly server: Host; readonly image: string },
  { readonly config: string }
> = {
  run: ({ server, image }, { config }) =>
    ConnectionPool.during(async (connections) => {
      const options = ["--rm", "--interactive", "--network=none", "--log-driver=none", "--entrypoint=sh"];
      const check = "cat >/tmp/alertmanager.yml && amtool check-config /tmp/alertmanager.yml";
      const stdin = `printf %s ${quote(config)} | ${commandLine(["docker", "run", ...options, image, "-c", check])}\n`;
      const { code, stdout, stderr } = await (await connections.to(server)).exec(rootShell(server.ssh.user), {
        stdin,
      });
      if (code === 0) return;
      // amtool quotes invalid values, which may be secrets.
      const reported = `${stdout}${stderr}`.replace(/"[^"\n]*"|`[^`\n]*`/g, "[value]").trim();
      throw new Error(
        `monitoring.alertmanagerConfig: amtool rejects it, so Alertmanager was not changed\n${reported}`,
      );
    }),
};
