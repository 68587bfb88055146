import { ConnectionPool, failFast } from "../runtime/connection-pool.js";
import type { Host } from "../runtime/host.js";
import type { HostOrPod } from "../runtime/pod.js";
import { rootShell } from "../runtime/shell.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { commandLine, quote } from "../runtime/ssh/index.js";
import { announcing } from "../topology/monitoring/signals.js";
import { recordStoreOf } from "./records/open.js";
import type { Step } from "./step.js";

/** Services of one server or pod that are about to be down. */
export interface AnnouncementSpec {
  readonly stack: string;
  readonly server: HostOrPod;
  readonly services: readonly string[];
  /** Only `outage` silences a lost quorum. */
  readonly work: "maintenance" | "outage";
}

/** Silences the alerts of these services for a limited time. A failure is a warning: monitoring must not block work. */
export async function announce(
  { stack, server, services, work }: AnnouncementSpec,
  connections: ConnectionPool,
) {
  await recordStoreOf({ stack, members: [{ server }] }, connections)
    .signal(announcing(work, services, Date.now()))
    .catch((error: unknown) => {
      process.stderr.write(
        `warning: alerts for ${services.join(", ")} are not silenced: ${messageOf(error)}\n`,
      );
    });
}

/** {@link announce} as a step. */
export const announceWork: Step<AnnouncementSpec> = {
  run: (spec) => ConnectionPool.during((connections) => announce(spec, connections), failFast),
};

/** Runs `amtool check-config` in Alertmanager's image, so that an invalid configuration leaves the old container running. */
export const checkAlertmanager: Step<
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
      const said = `${stdout}${stderr}`.replace(/"[^"\n]*"|`[^`\n]*`/g, "[value]").trim();
      throw new Error(
        `monitoring.alertmanagerConfig: amtool rejects it, so Alertmanager was not changed\n${said}`,
      );
    }),
};
