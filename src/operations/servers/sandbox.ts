/** Runs copies of a server's containers in a network namespace that has only a loopback interface. */

import { isIP } from "node:net";
import { Duplex, PassThrough } from "node:stream";
import { z } from "zod";
import type { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import type { Host } from "../../runtime/host.js";
import { noLimit, scaled } from "../../runtime/limits.js";
import { asRoot, outputOf } from "../../runtime/shell.js";
import { type Connection, commandLine, quote } from "../../runtime/ssh/index.js";
import { labelKey } from "../../runtime/stored-names.js";
import { createCopyVolume, removeVolume } from "../../runtime/volume-directory.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { Sandbox, SandboxSpec } from "../target-operations.js";

/** A sandbox's services, their server, and an image there that has `sleep`. */
type SandboxSite = SandboxSpec & { readonly server: Host; readonly image: string };

const suffix = "-rehearsal";
const heartbeatSeconds = scaled(10);

/** @param message is expanded by the shell */
const fail = (message: string) => `{ echo "${message}" >&2; exit 1; }`;

/** Selects everything that a rehearsal of this stack has created. Names could also match the stack's own. */
const ownLabel = (stack: string) => quote(`consortium.rehearsal=${stack}`);

/** `status` and `drift` ignore containers with the role `admin`. */
const containerOptions = (stack: string) =>
  `--label ${ownLabel(stack)} --label ${quote(`${labelKey.stack}=${stack}`)} --label ${labelKey.role}=admin --security-opt no-new-privileges --oom-score-adj 1000`;

/** Returns a service with its own container and volumes, on the same disks. */
function copyOf(service: PlannedService): PlannedService {
  const volumes = service.volumes.map(({ name, directory, ...volume }) => ({
    ...volume,
    name: name + suffix,
    ...(directory && { directory: directory + suffix }),
  }));
  return { ...service, container: service.container + suffix, volumes };
}

/**
 * Runs `work` with empty volumes for these services. The server removes the sandbox when `work` ends, when the connection
 * closes, or after six missed heartbeats.
 * @throws Error if the server lacks the memory, or cannot remove the sandbox
 */
export async function withSandbox<T>(
  spec: SandboxSite,
  connections: ConnectionPool,
  work: (sandbox: Sandbox) => Promise<T>,
): Promise<T> {
  const { stack, server, services } = spec;
  const connection = await connections.to(server);
  const holder = `${stack}${suffix}`;
  const heartbeats = new PassThrough();
  const ready = Promise.withResolvers<void>();
  const held = connection
    .exec(asRoot(server.ssh.user, `exec bash -c ${quote(holderScript(spec, holder))}`), {
      stdin: heartbeats,
      timeoutSeconds: noLimit,
      onStdout: () => ready.resolve(),
    })
    .then((result) => outputOf(server.name, "running the rehearsal's sandbox", result));
  held.catch(ready.reject);
  const heartbeat = setInterval(() => heartbeats.write("\n"), heartbeatSeconds * 1000);
  const runtime = createRuntime(connections);
  try {
    await ready.promise;
    return await work({
      copies: services.map(copyOf),
      async start(service) {
        const run = (script: string) =>
          connections.runAsRoot(server, `starting a copy of ${service.name}`, script);
        const original = deployed.parse(JSON.parse(await run(inspectScript(service))));
        await run(startScript(stack, service, original, holder));
      },
      to: async ({ container }) => ({
        ...(await runtime.to({ container, server })),
        dial: async (host, port) => dialInside(connection, server, holder, host, port),
      }),
    });
  } finally {
    clearInterval(heartbeat);
    heartbeats.end();
    await held;
  }
}

/** Creates the sandbox, prints a line, and removes the sandbox when its standard input ends or falls silent. */
function holderScript(site: SandboxSite, holder: string): string {
  const memoryMiB = site.services.reduce((sum, { limits }) => sum + limits.memoryMiB, 0);
  return `set -eu
command -v ip >/dev/null || ${fail("ip is missing. Install the package iproute2 or iproute")}
exec 9>${quote(`/run/consortium-${holder}.lock`)}
flock -w ${8 * heartbeatSeconds} 9 || ${fail("another rehearsal is running; wait for it")}
clean() { ${cleanScript(site.stack)}; } >/dev/null
trap '' PIPE HUP
trap clean EXIT
clean
free=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)
[ "$free" -ge ${memoryMiB} ] || ${fail(`$free MiB of memory are available, but the copy needs ${memoryMiB}. Add memory to the server`)}
{ ${createScript(site, holder)}; } >/dev/null
echo ready
while :; do
  read -r -t ${6 * heartbeatSeconds} _ && continue
  [ $? -gt 128 ] || exit 0
  ${fail("the command stopped responding, so the sandbox was removed. Run it again")}
done`;
}

/** Removes what any rehearsal of the stack has left, including restic's containers on its volumes. */
function cleanScript(stack: string): string {
  return `docker ps -aq --filter label=${ownLabel(stack)} | xargs -r docker rm -fv
for v in $(docker volume ls -q --filter label=${ownLabel(stack)}); do
  docker ps -aq --filter "volume=$v" | xargs -r docker rm -fv || :
  ${removeVolume("")}
done`;
}

/** Creates the volumes and the namespace. That gets the server's addresses, so that the copies keep their configuration. */
function createScript({ stack, network, server, image, services }: SandboxSite, holder: string): string {
  const bound = services.flatMap(({ ports }) => ports.map((one) => one.listenAddress ?? one.address));
  const addresses = [...new Set([server.address, ...bound])].filter(
    (one) => isIP(one) && !/^(127\.|0\.0\.0\.0$|::1?$)/.test(one),
  );
  const volumes = services
    .flatMap((one) => copyOf(one).volumes)
    .map(({ name, directory }) => {
      const bind = directory ? `-o type=none -o o=bind -o ${quote(`device=${directory}`)} ` : "";
      return `${createCopyVolume(stack, network)} --label ${ownLabel(stack)} ${bind}${quote(name)}`;
    });
  return `${volumes.join("\n")}
docker run --detach --name ${quote(holder)} ${containerOptions(stack)} --network none --log-driver none --cap-drop ALL --pull never --entrypoint sleep ${quote(image)} ${2 ** 31 - 1}
pid=$(docker inspect --format '{{.State.Pid}}' ${quote(holder)})
for address in ${commandLine(addresses)}; do nsenter --target "$pid" --net ip address add "$address" dev lo; done`;
}

const words = z
  .array(z.string())
  .nullable()
  .transform((list) => list ?? []);

/** The settings of a deployed container that its copy gets. A vendor's commands may have secrets, which the plan masks. */
const deployed = z.tuple([z.string(), z.string(), z.string(), words, words]);

function inspectScript({ container }: PlannedService): string {
  const fields = ["Image", "Config.User", "Config.WorkingDir", "Config.Entrypoint", "Config.Cmd"];
  const format = `[${fields.map((field) => `{{json .${field}}}`).join(",")}]`;
  return `docker inspect --type container --format ${quote(format)} ${quote(container)} || ${fail("the node has no container to copy. Run npx consortium status")}`;
}

/** The copy also gets the environment and the files of the deployed container. Its keys never leave the server. */
function startScript(
  stack: string,
  service: PlannedService,
  [image, user, workingDir, [program = "", ...args], command]: z.output<typeof deployed>,
  holder: string,
): string {
  const copy = copyOf(service);
  const { memoryMiB, cpuLimit } = service.limits;
  const options = [
    ...[`--user=${user}`, `--workdir=${workingDir}`, `--entrypoint=${program}`, `--memory=${memoryMiB}m`],
    ...(cpuLimit === undefined ? [] : [`--cpus=${cpuLimit}`]),
    ...copy.volumes.flatMap(({ name, alsoAt = [], ...first }) =>
      [first, ...alsoAt].map(({ path }) => `--volume=${name}:${path}`),
    ),
    // The running node has the same files.
    ...(service.binds ?? []).map(({ from, path }) => `--volume=${from}:${path}:ro`),
  ];
  const isPlanned = service.command.length > 0 && !service.secrets?.command;
  return `set -eu
docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' ${quote(service.container)} |
  docker create --name ${quote(copy.container)} ${containerOptions(stack)} --network ${quote(`container:${holder}`)} --cpu-shares 2 --log-driver local \\
    --env-file /dev/stdin ${commandLine([...options, "--", image, ...args, ...(isPlanned ? service.command : command)])}
${copyFiles(service, copy.container)}
docker start ${quote(copy.container)}`;
}

/**
 * `docker cp` creates no parent directory, so a file is copied with its topmost directory that the target lacks. Such a
 * directory has only uploaded files.
 */
function copyFiles({ container, files }: PlannedService, target: string): string {
  return `copied=
for path in ${commandLine(files.map(({ path }) => path).sort())}; do
  case $path in "\${copied:-none}"/*) continue; esac
  until docker cp ${quote(container)}:"$path" - | docker cp - ${quote(target)}:"\${path%/*}/" 2>/dev/null; do
    path=\${path%/*}
    [ -n "$path" ] || ${fail("the node's files cannot be copied")}
  done
  copied=$path
done`;
}

/** sshd cannot forward into another namespace, so a command relays the connection. A refusal is an error of the stream. */
function dialInside(
  connection: Connection,
  server: Host,
  holder: string,
  host: string,
  port: number,
): Duplex {
  const relay =
    'exec 3<>"/dev/tcp/$1/$2" || exit; cat <&0 >&3 & cat <&3 & wait -n; kill $(jobs -p) 2>/dev/null; :';
  const pid = `"$(docker inspect --format '{{.State.Pid}}' ${quote(holder)})"`;
  const command = `exec nsenter --target ${pid} --net ${commandLine(["bash", "-c", relay, "relay", host, String(port)])}`;
  const stdin = new PassThrough();
  let wanted = () => {};
  const stream = new Duplex({
    read: () => wanted(),
    write: (chunk, _, done) => void stdin.write(chunk, done),
    destroy(error, done) {
      stdin.end();
      wanted();
      done(error);
    },
  });
  const onStdout = (chunk: Buffer) =>
    stream.destroyed ||
    stream.push(chunk) ||
    new Promise<void>((resolve) => {
      wanted = resolve;
    });
  connection
    .exec(asRoot(server.ssh.user, command), { stdin, onStdout, timeoutSeconds: noLimit })
    .then(({ code }) => (code === 0 ? stream.push(null) : stream.destroy(new Error("connection refused"))))
    .catch((error: Error) => stream.destroy(error));
  return stream.on("error", () => {});
}
