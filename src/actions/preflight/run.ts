import { access, constants } from "node:fs/promises";
import { measureClockSkew } from "../../runtime/clock.js";
import { dockerSocket } from "../../runtime/docker/container.js";
import { httpGet, shortReason } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import { isSlow, messageOf } from "../../runtime/ssh/errors.js";
import { type Connection, describeTarget, dial, SshError } from "../../runtime/ssh/index.js";
import { inProject } from "../../runtime/ssh/local.js";
import { waitingFor } from "../../runtime/waiting.js";
import type { PullLogin } from "../images/pull-login.js";
import type { PreflightSpec } from "../specs.js";
import { checkAddress, checkSource } from "./check-address.js";
import { checkClaims } from "./check-claims.js";
import { checkDocker } from "./check-docker.js";
import { checkEngineSettings } from "./check-engine-settings.js";
import { checkImages, type ImageAccess } from "./check-images.js";
import { checkLimits } from "./check-limits.js";
import { checkMachine } from "./check-machine.js";
import { type ConnectionFacts, type Facts, parseFacts } from "./facts.js";
import { connectTimeoutSeconds, factsScript, factsShell } from "./facts-script.js";
import { fail, notChecked, type PreflightReport, type PreflightRow, pass } from "./report.js";

/** Checks servers concurrently, read-only. An unreachable server or a host key mismatch yields a failed row, not an error. */
export function runPreflights(
  specs: readonly PreflightSpec[],
  login?: PullLogin,
): Promise<PreflightReport[]> {
  const access: ImageAccess = { login, onHub: new Map() };
  return Promise.all(
    specs.map((spec) => waitingFor(spec.server.name, checkServer(spec, access), connectTimeoutSeconds)),
  );
}

/** The checks that need a running engine. */
export const engineChecks = [
  "engine settings",
  "docker proxy",
  "image",
  "container",
  "volume",
  "docker network",
] as const;

async function checkServer(spec: PreflightSpec, access: ImageAccess): Promise<PreflightReport> {
  const server = spec.server.name;
  let connection: Connection;
  try {
    connection = await waitingFor(server, dial(spec.server.ssh));
  } catch (error) {
    if (!(error instanceof SshError)) throw error;
    return {
      server,
      rows: [fail("ssh", describeSshFailure(error), "login with the pinned host key", error.message)],
    };
  }
  try {
    const { port } = spec.server.ssh;
    // The script's load would make the measurement less exact.
    const [clock, forwarding] = await Promise.all([
      measureClockSkew(connection),
      readForwarding(connection, port),
    ]);
    const script = await connection.exec(factsShell, {
      stdin: factsScript(spec),
      timeoutSeconds: limits.dockerSeconds,
    });
    const facts = {
      clock,
      ...forwarding,
      preamble: script.preamble,
      archiveError: spec.archive && (await unreadable(spec.archive)),
    };
    const known = parseFacts(script.stdout);
    const unchecked = uncheckedRows(spec, known, facts);
    const isChecked = (name: string) => unchecked.every(({ check }) => check !== name);
    const connect = () => connection.connectUnix(dockerSocket);
    const rows = [
      pass("ssh", describeTarget(spec.server.ssh), "login with the pinned host key"),
      ...checkMachine(spec, known, facts),
      ...checkLimits(spec, known),
      ...checkDocker(spec, known, facts),
      ...checkEngineSettings(spec, known),
      ...(facts.dockerApi === undefined ? await checkImages(spec, connect, access) : []),
      ...checkAddress(spec, known),
      ...checkSource(spec, known),
      ...checkClaims(spec, known),
    ];
    // Without an installed engine, a route that overlaps a subnet cannot be that of the stack's own bridge.
    const isCertain = ({ check, verdict }: PreflightRow) =>
      isChecked(check) || (known.engineState === "none" && verdict !== "pass");
    return {
      server,
      rows: [...rows.filter(isCertain), ...unchecked],
    };
  } catch (error) {
    return { server, rows: [interrupted(server, error)] };
  } finally {
    await connection.close();
  }
}

/** Returns a row for each check that applies to this server, and cannot run yet. */
export function uncheckedRows(
  { pulls, registry, bridges }: PreflightSpec,
  { engineState, running }: Facts,
  { dockerApi }: ConnectionFacts,
): PreflightRow[] {
  if (running !== undefined)
    return pulls && dockerApi !== undefined
      ? [notChecked("image", "the SSH user cannot reach the engine yet")]
      : [];
  const isInstalled = engineState !== "none";
  const applies: Readonly<Record<(typeof engineChecks)[number], unknown>> = {
    "engine settings": true,
    "docker proxy": registry,
    image: pulls,
    container: isInstalled,
    volume: isInstalled,
    "docker network": bridges,
  };
  const reason = isInstalled ? "the engine is not running" : "the engine is not installed yet";
  return engineChecks.filter((check) => applies[check]).map((check) => notChecked(check, reason));
}

function interrupted(server: string, error: unknown): PreflightRow {
  const text = messageOf(error);
  if (isSlow(error)) return fail("ssh", "reachable, but too slow", "the checks finish in time", text);
  if (!(error instanceof SshError && error.failure === "shell"))
    return fail("ssh", "interrupted during the checks", "a stable connection", text);
  // Cloud images answer a login as root with: Please login as the user "ubuntu" rather than the user "root".
  const user = /login as the user "([\w.-]+)"/i.exec(text)?.[1] ?? "a user who may run commands";
  return fail(
    "ssh",
    "runs no commands",
    "a login with a shell",
    `set servers.${server}.ssh.user to ${user}, or ssh.user for all servers. ${text}`,
  );
}

function unreadable(archive: string): Promise<string | undefined> {
  return access(inProject(archive), constants.R_OK).then(
    () => undefined,
    () => `${archive} cannot be read`,
  );
}

function describeSshFailure({ failure }: SshError): string {
  const words: Partial<Record<SshError["failure"], string>> = {
    unreachable: "does not respond",
    slow: "reachable, but too slow",
    key: "no usable SSH key",
    target: "invalid SSH settings",
    "host-key": "host key mismatch",
    authentication: "rejects the SSH keys",
    negotiation: "has no SSH algorithm in common",
  };
  return words[failure] ?? failure;
}

async function readForwarding(
  connection: Connection,
  sshPort: number,
): Promise<Omit<ConnectionFacts, "clock">> {
  const overTcp = connection.connectTcp("127.0.0.1", sshPort).then(
    (socket) => {
      socket.destroy();
      return undefined;
    },
    // Only a denied forwarding matters, not whether the port is open.
    (error: unknown) =>
      error instanceof SshError && error.failure === "prohibited" ? shortReason(error) : undefined,
  );
  const overSocket = connection
    .connectUnix(dockerSocket)
    .then((socket) => httpGet(socket, "docker", "/_ping"))
    .then(
      ({ status }) => (status === 200 ? undefined : `returns ${status}`),
      (error: unknown) => shortReason(error),
    );
  const [tcp, docker] = await Promise.all([overTcp, overSocket]);
  return {
    ...(tcp === undefined ? {} : { tcpForwarding: tcp }),
    ...(docker === undefined ? {} : { dockerApi: docker }),
  };
}
