import { ConnectionPool, failFast, isUnreachable } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { scaled } from "../../runtime/limits.js";
import { rootShell } from "../../runtime/shell.js";
import { commandLine, quote, SshError } from "../../runtime/ssh/index.js";
import { labelKey, storedPaths } from "../../runtime/stored-names.js";
import { forgetAllServers } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { jobDirectory, jobSuffix } from "../../topology/plan/backup.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { BackupOperations, JobPass, LocationFinding, ProbedLocation } from "../target-operations.js";
import { firstLine } from "../text/lines.js";
import { restoreInPlace } from "./previous-data.js";
import { deliverRestic, resticOn } from "./restic-image.js";
import { withSandbox } from "./sandbox.js";

/** Returns the backup operations for a stack on servers. */
export function serverBackup(plan: Plan): BackupOperations {
  return {
    async openJob(service, pass, state, connections) {
      const { server, image } = resticOn(plan, state, service.server);
      const shell = rootShell(server.ssh.user);
      return {
        isRoot: true,
        async run(script, options) {
          const connection = await connections.to(server);
          try {
            const result = await connection.exec(shell, {
              ...options,
              stdin: jobScript(service, pass, image, script),
            });
            options.signal?.throwIfAborted();
            return result;
          } catch (error) {
            await connection.exec(shell, { stdin: `${removal(service)}\n` }).catch(() => {});
            throw error;
          }
        },
        close: async () => {},
      };
    },
    async removeJob(service, connections) {
      for (const server of plan.servers.filter(({ name }) => name === service.server))
        await connections.runAsRoot(server, "removing restic's container", removal(service));
    },
    deliverImage: (server, site) => deliverRestic(plan, server, site),
    async withSandbox(spec, site, work) {
      const name = spec.services[0]?.server;
      await deliverRestic(plan, name, site);
      return withSandbox({ ...spec, ...resticOn(plan, site.state, name) }, site.connections, work);
    },
    probe: (states) => probeServers(plan, states),
    async withSelfRestart(services, context, work) {
      const record = quote(storedPaths(plan.stack).record("backup-stopped"));
      const run = (script: (own: readonly PlannedService[]) => string) =>
        Promise.all(
          plan.servers.flatMap((server) => {
            const own = services.filter((one) => one.server === server.name);
            return own.length > 0
              ? context.connections.runAsRoot(server, "running the watchdog", script(own))
              : [];
          }),
        );
      await run((own) => watchdogScript(record, own));
      const heartbeat = setInterval(
        () => run(() => `touch -c ${record}`).catch(() => {}),
        heartbeatSeconds * 1000,
      );
      await work(context).finally(() => clearInterval(heartbeat));
    },
    ...restoreInPlace(plan),
    forgetAll: forgetAllServers,
  };
}

const heartbeatSeconds = scaled(10);

/** Returns a script that leaves a process behind. It starts the services after four missed heartbeats, unless the record is gone. */
function watchdogScript(record: string, services: readonly PlannedService[]): string {
  const loop = `while changed=$(stat -c %Y ${record}) && [ "$(cat ${record})" = "$content" ]; do
  if [ $(($(date +%s) - changed)) -gt ${4 * heartbeatSeconds} ]; then
    ${services.map(removal).join("\n")}
    docker start $ids && rm ${record}
    exit
  fi
  sleep 2
done`;
  // By ID, so that a container that replaces one of them is never started.
  return `set -eu
ids=$(docker inspect --format '{{.Id}}' ${services
    .map(({ container }) => quote(container))
    .reverse()
    .join(" ")})
content=$(cat ${record})
ids=$ids content=$content setsid -f sh -c ${quote(loop)} </dev/null >/dev/null 2>&1
`;
}

/** Returns the commands that end an earlier job. SIGTERM lets restic release its lock. */
function removal(service: PlannedService): string {
  const name = quote(service.container + jobSuffix(service));
  return `docker stop -t 5 ${name} >/dev/null 2>&1 || true; docker rm -f ${name} >/dev/null 2>&1 || true`;
}

function jobScript(service: PlannedService, pass: JobPass, image: string, script: string): string {
  const writes = pass === "restore" || pass === "copy";
  const directory = jobDirectory(service);
  const capabilities = writes ? ["CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID"] : ["DAC_READ_SEARCH"];
  const run = [
    ...[
      "docker",
      "run",
      "--rm",
      "--interactive",
      `--name=${service.container}${jobSuffix(service)}`,
      "--network=host",
    ],
    ...["--log-driver=none", "--security-opt=no-new-privileges", "--cap-drop=ALL", "--user=0"],
    // If the server runs out of memory, the kernel kills restic instead of a node.
    "--oom-score-adj=1000",
    ...capabilities.map((one) => `--cap-add=${one}`),
    ...service.volumes.map(
      ({ name }, index) => `--volume=${name}:${directory}/${index}:${writes ? "rw" : "ro"}`,
    ),
    ...[`--workdir=${directory}`, "--entrypoint=sh", image, "-s"],
  ];
  const fail = (message: string) => `{ echo ${quote(message)} >&2; exit 125; }`;
  return [
    "set -eu",
    removal(service),
    `docker image inspect ${quote(image)} >/dev/null || ${fail("the restic image has just been removed; run the command again")}`,
    ...service.volumes.flatMap(({ name, directory: path }) => [
      // Docker would create a missing volume.
      `docker volume inspect ${quote(name)} >/dev/null || ${fail(`volume ${name} is missing`)}`,
      ...(pass === "restore"
        ? [
            `users=$(docker ps --all --quiet --filter ${quote(`volume=${name}`)})`,
            `[ -z "$users" ] || ${fail(`a container uses volume ${name}`)}`,
            // The parent must exist, because it is the mount point of a disk.
            ...(path
              ? [`[ -d ${quote(path)} ] || mkdir -m 0700 ${quote(path)} || ${fail("mount the data disk")}`]
              : []),
          ]
        : []),
    ]),
    // printf is built into the shell, so the secrets are in no process list and no container configuration.
    `printf '%s\\n' ${quote(script)} | ${commandLine(run)}`,
    "",
  ].join("\n");
}

/** A copy of a machine can have its host key, so the address is part of its identity. */
const machineOf = ({ ssh }: Host) =>
  `${ssh.host}:${ssh.port} ${ssh.hostKey.split(" ").slice(0, 2).join(" ")}`;

function knownServers(state: StateExport): Host[] {
  const { servers = [], formerServers = [] } = statusIn(state).teardown ?? {};
  return [...servers, ...formerServers];
}

function probeServers(plan: Plan, states: readonly StateExport[]): Promise<ProbedLocation[]> {
  const all = [...states.flatMap(knownServers), ...plan.servers];
  const machines = [...new Map(all.map((server) => [machineOf(server), server])).values()];
  const label = quote(`label=${labelKey.stack}=${plan.stack}`);
  // A data disk can outlive its server, and be attached to the replacement.
  const directories = plan.services.flatMap(({ volumes }) =>
    volumes.flatMap(({ directory }) => directory ?? []),
  );
  const script = [
    "set -eu",
    ...directories.map((path) => `[ ! -d ${quote(path)} ] || ls -A ${quote(path)}`),
    "command -v docker >/dev/null || exit 0",
    `docker ps --all --quiet --filter ${label}`,
    `docker volume ls --quiet --filter ${label}`,
    "",
  ].join("\n");
  const probe = (server: Host): Promise<LocationFinding> =>
    ConnectionPool.during(
      (connections) => connections.runAsRoot(server, "listing containers", script),
      failFast,
    ).then(
      (printed) => ({ found: printed.trim() === "" ? "nothing" : "data" }),
      (error: unknown) => {
        const isGone = error instanceof SshError && (error.failure === "host-key" || isUnreachable(error));
        return { found: isGone ? "unreachable" : "unknown", reason: firstLine(error) };
      },
    );
  return Promise.all(
    machines.map(async (server) => ({
      name: server.name,
      host: server.ssh.host,
      machine: machineOf(server),
      planned: plan.servers.some((one) => one === server),
      ...(await probe(server)),
    })),
  );
}
