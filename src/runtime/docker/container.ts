import { stripVTControlCharacters } from "node:util";
import { httpGet, httpPost } from "../exchange.js";
import { limits } from "../limits.js";
import { type Connection, commandLine } from "../ssh/index.js";
import { labelKey } from "../stored-names.js";
import type { AuxiliaryContainer, ContainerState } from "./container-state.js";
import { type InspectedContainer, toContainerState } from "./inspect.js";

/** Docker's socket on every server. */
export const dockerSocket = "/var/run/docker.sock";

type DockerApi = Pick<Connection, "connectUnix">;

/** Number of log lines that a gate shows for a failing service. */
const logLines = 15;

/** Number of routine lines among them. A node can log hundreds after the line that explains its failure. */
const routineLines = 3;

/** Number of log lines to read for the excerpt. A Go panic ends with a long stack trace. */
export const readLines = 400;

/** Number of output lines that a gate shows for a failed health check. A usage error can print a whole help text. */
const healthLines = 3;

/**
 * Returns a container's state. Uses the Docker API, because the state is polled several times a second and starting
 * the Docker CLI that often would use more CPU than the container does.
 * @throws Error if Docker does not respond.
 */
export async function containerState(connection: DockerApi, name: string): Promise<ContainerState> {
  const inspected = await inspect(connection, name);
  return inspected ? toContainerState(inspected) : { status: "absent", restarts: 0 };
}

function inspect(connection: DockerApi, name: string): Promise<InspectedContainer | undefined> {
  return getJson(connection, `/containers/${encodeURIComponent(name)}/json`);
}

/** Sends a GET request to the Docker API. Returns undefined if the object does not exist. */
async function getJson<T>(connection: DockerApi, path: string): Promise<T | undefined> {
  const { status, body } = await httpGet(await connection.connectUnix(dockerSocket), "docker", path);
  if (status === 404) return undefined;
  if (status !== 200) throw new Error(`Docker returned ${status}: ${body.trim()}`);
  return JSON.parse(body) as T;
}

/** Returns this service's auxiliary containers with the given role. @throws Error if Docker does not respond */
export async function listAuxiliaryContainers(
  connection: Connection,
  name: string,
  role: string,
): Promise<AuxiliaryContainer[]> {
  const own = (await inspect(connection, name))?.Config.Labels ?? {};
  const filters = JSON.stringify({
    label: [`${labelKey.network}=${own[labelKey.network]}`, `${labelKey.role}=${role}`],
  });
  const path = `/containers/json?${new URLSearchParams({ all: "1", filters })}`;
  const listed = await getJson<{ readonly Id: string; readonly Labels: typeof own }[]>(connection, path);
  if (!listed) throw new Error("Docker cannot list the containers");
  const auxiliaries = await Promise.all(
    listed
      .filter(({ Labels }) => Labels[labelKey.service]?.endsWith(`-${own[labelKey.service]}`))
      .map(({ Id }) => inspect(connection, Id)),
  );
  return auxiliaries.flatMap((one) =>
    one ? { ready: one.State.Status === "running", env: one.Config.Env ?? [] } : [],
  );
}

/** Returns the output of a container's last health check if it failed, otherwise undefined. */
export async function failedHealthCheck(connection: Connection, name: string): Promise<string | undefined> {
  return lastFailure((await inspect(connection, name))?.State.Health?.Log ?? []);
}

/**
 * Runs a container's health check immediately. Docker itself first runs the check after one interval, often 15 s or
 * more after the service is ready. This function uses the Docker API, because the check may contain a password, which
 * a command line would expose to all users of the server.
 * @returns whether it passed within the gate's response timeout; false if there is no health check
 */
export async function runHealthCheck(connection: Connection, name: string): Promise<boolean> {
  const command = checkCommand((await inspect(connection, name))?.Config);
  if (command === undefined) return false;
  const post = async (path: string, body: object) =>
    httpPost(await connection.connectUnix(dockerSocket), "docker", path, JSON.stringify(body));
  const created = await post(`/containers/${encodeURIComponent(name)}/exec`, {
    Cmd: command,
    AttachStdout: true,
  });
  if (created.status !== 201) return false;
  const { Id } = JSON.parse(created.body) as { readonly Id: string };
  // The response ends when the command exits.
  await post(`/exec/${Id}/start`, { Detach: false });
  const exec = await getJson<Pick<InspectedContainer["State"], "Running" | "ExitCode">>(
    connection,
    `/exec/${Id}/json`,
  );
  return exec?.ExitCode === 0 && !exec.Running;
}

/** Returns the command that Docker runs for a health check. */
export function checkCommand(
  config: InspectedContainer["Config"] | undefined,
): readonly string[] | undefined {
  const [kind, ...words] = config?.Healthcheck?.Test ?? [];
  if (kind === "CMD") return words;
  if (kind === "CMD-SHELL") return [...(config?.Shell ?? ["/bin/sh", "-c"]), ...words];
  return undefined;
}

/** Returns the first lines of the last check, if it failed. */
export function lastFailure(
  checks: readonly { readonly ExitCode: number; readonly Output: string }[],
): string | undefined {
  const last = checks.at(-1);
  if (last === undefined || last.ExitCode === 0) return undefined;
  const lines = last.Output.trim().split("\n").slice(0, healthLines).join("\n");
  return lines === "" ? `exit status ${last.ExitCode}` : lines;
}

/** Returns the last relevant lines of a container's log, or the error from reading it. */
export async function lastLogLines(connection: Pick<Connection, "exec">, name: string): Promise<string> {
  const command = commandLine(["docker", "logs", "--tail", String(readLines), name]);
  const { stdout, stderr } = await connection.exec(`${command} 2>&1`, { timeoutSeconds: limits.logSeconds });
  return withoutStacks(`${stdout}${stderr}`);
}

/**
 * Returns the last lines of a log without colours and Go stack traces. The last panic message is always included, even if the
 * restarted process has logged many lines since. Of the lines that start with a level below warning, only the last few are.
 */
export function withoutStacks(log: string): string {
  const frame = /^\t\S+\.(go|s):\d+/;
  const all = stripVTControlCharacters(log).trimEnd().split("\n");
  // A frame is a function name followed by a line with its source location.
  const lines = all.filter(
    (line, i) => !frame.test(line) && !frame.test(all[i + 1] ?? "") && !/^goroutine \d+ .*\[/.test(line),
  );
  const last = lines
    .filter((line, i) => !/^(trace|debug|info)\|/.test(line) || i >= lines.length - routineLines)
    .slice(-logLines);
  const end = lines.findLast((line) => /^(panic|fatal error): /.test(line));
  return [...(end === undefined || last.includes(end) ? [] : [end]), ...last].join("\n");
}
