import { once } from "node:events";
import { interactiveDialPolicy, isUnreachable } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { limits } from "../../runtime/limits.js";
import { messageOf, SshError } from "../../runtime/ssh/errors.js";
import { pendingHostKey } from "../../runtime/ssh/host-key.js";
import type { DialPolicy, SshTarget } from "../../runtime/ssh/index.js";
import { dial } from "../../runtime/ssh/index.js";
import type { RemovedResource } from "../../state/edits.js";
import { forgetServer } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import { unfinishedIn } from "../../state/journal.js";
import { statusIn } from "../../state/status.js";
import { unreplicatedOn } from "../../topology/changes/deployed.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedServer } from "../../topology/plan/model/server.js";
import {
  type OperationRequest,
  operation,
  type Procedure,
  type Refusal,
  reachableQuorums,
} from "../operation.js";
import { readCurrentState, refuseStaleComparison } from "../stack/current-state.js";
import { requireServerTarget } from "../stack/require-plan.js";
import type { StackRef } from "../stack/stack-ref.js";
import { editState, exportState } from "../stack/state.js";
import { saveStateBackup, stateBackupPath } from "../stack/state-backup.js";
import { joinLines, listText } from "../text/lines.js";
import { afterLostServers, lostServices, unreplicatedText } from "./lost-services.js";

const lostNode =
  "If a Kubernetes node is lost, run kubectl delete node NAME, then npx consortium recover node SERVICE --with-data";

/** Removes a lost server from the state. Any operation may be waiting for that. */
export const recoverServerOperation = operation("recover server", {
  async observe({ observed, context, accepted }: OperationRequest, server: string) {
    const plan = requireServerTarget(context.plan, lostNode);
    const others = { ...plan, servers: plan.servers.filter(({ name }) => name !== server) };
    // If all machines are lost, none can say whether the state is current.
    const isUnchecked = accepted.includes("unreachable-servers");
    const state = await (isUnchecked ? exportState(observed) : readCurrentState(observed, others));
    if (isUnchecked) await refuseStaleComparison(others, state);
    const lost = await observeLostServer(state, server, plan.servers, accepted);
    // The operator cannot change these settings before the command, or the command cannot read them.
    return lost.machine !== undefined || observed.applied ? { ...lost, named: undefined } : lost;
  },
  refusals: (lost) => recoverServerRefusals(lost),
  procedure: (observed, { stackRef, context }) => recoverServerProcedure(observed, stackRef, context.plan),
});

/**
 * Probes a server, and finds what the state would lose with it.
 * @param planned the servers to which the stack file assigns services
 */
export async function observeLostServer(
  state: StateExport,
  server: string,
  planned: readonly Host[],
  accepted: readonly string[] = [],
): Promise<LostServer> {
  const { servers = [], formerServers = [] } = statusIn(state).teardown ?? {};
  const known = [...servers, ...formerServers].find(({ name }) => name === server)?.ssh;
  const { removed } = forgetServer(state, server);
  const machine = statusIn(state).machines.get(server)?.id;
  // If all machines are lost, each further probe would only wait for its timeout.
  const probe = (target: SshTarget) =>
    machine !== undefined && accepted.includes("unreachable-servers")
      ? probeLostServer(target, [], interactiveDialPolicy)
      : probeLostServer(target, probeSourcesOf(state, server, planned));
  return {
    state,
    removed,
    machine,
    server,
    known,
    named: planned.find(({ name }) => name === server)?.ssh,
    answering: known ? await probe(known) : { kind: "nothing" },
    protectedNames: removed.filter(({ isProtected }) => isProtected).map(({ name }) => name),
    unreplicated: unreplicatedOn(statusIn(state), server),
  };
}

interface LostServer extends RecoverServerRequest {
  readonly state: StateExport;
  /** The resources that leave the state. */
  readonly removed: readonly RemovedResource[];
}

/** Names the data that has no replica, and the command that brings the server's services back. */
function adviceAfter({ state, server, machine }: LostServer, { stack }: StackRef, planned: Plan) {
  const status = statusIn(forgetServer(state, server).state);
  const pending = (one: PlannedServer) => ({ ...one, ssh: { ...one.ssh, hostKey: pendingHostKey } });
  const servers = planned.servers.map((one) => (one.name === server && machine ? pending(one) : one));
  const plan = { ...planned, servers };
  const command = afterLostServers(plan, status);
  const first = unfinishedIn(status.journal)[0]?.next ?? (command && `${command} --stack ${stack}`);
  const lines = lostServices(plan, status).unreplicated.map(unreplicatedText);
  return { first, lines: first ? [...lines, `Next: ${first}`] : lines };
}

function recoverServerProcedure(
  lost: LostServer,
  stackRef: StackRef,
  plan: Plan,
): Procedure<never, "recover server"> {
  const { state, server, removed } = lost;
  const report: { server: string; removed: string[]; backup?: string } = {
    server,
    removed: removed.map(({ urn }) => urn),
  };
  const resources = removed.map(
    ({ kind, name, isProtected }) => `${kind} ${name}${isProtected ? ", protected" : ""}`,
  );
  const title = `stack ${stackRef.stack}: remove these resources from the state (the disks of ${server} are not modified):`;
  const replacement =
    lost.machine === undefined
      ? []
      : [
          `the next command deletes machine ${lost.machine} with its disks, if it still exists, and creates a new one`,
        ];
  const run = () => {
    report.backup = saveStateBackup(stateBackupPath(stackRef, `forget-${server}`), state);
    return editState(stackRef, (current) => forgetServer(current, server).state, state);
  };
  return {
    report,
    intent: recoverServerRefusals(lost).some((one) => typeof one === "string")
      ? []
      : [listText(title, resources), ...replacement],
    confirm: { question: "Type the server's name to forget it:", answer: server },
    audit: { server, resources: resources.length },
    lease: reachableQuorums,
    phases: [{ name: "edit-state", run }],
    async finish() {
      const { first, lines } = adviceAfter(lost, stackRef, plan);
      const removal = `Removed ${server} from the state. Backup of the previous state: ${report.backup}`;
      return { text: joinLines(removal, lines), ...(first && { first }) };
    },
  };
}

/** Probes the server's last known address. A missing response is conclusive only if another server responds. */
async function probeLostServer(
  target: SshTarget,
  sources: readonly ProbeSource[],
  policy: DialPolicy = { isDecisive: true },
): Promise<ServerProbeResult> {
  if (target.jump && (await tryLogin(target.jump, policy)) !== undefined)
    return { kind: "unknown", reason: `cannot log in to its jump host ${target.jump.host}` };
  const failure = await tryLogin(target, policy);
  if (failure === undefined) return { kind: "the server" };
  if (failure.failure === "host-key") return { kind: "another machine" };
  if (!isUnreachable(failure)) return { kind: "unknown", reason: messageOf(failure) };
  if (sources.length === 0) return { kind: "nothing" };
  const found = await Promise.all(sources.map((source) => probeFrom(source, target)));
  const reason = found.find((one) => typeof one === "object")?.reached;
  if (reason)
    return {
      kind: "unknown",
      reason: `${reason}, so the server is unreachable only from this machine or the jump host`,
    };
  if (found.includes("no response")) return { kind: "nothing" };
  return {
    kind: "unknown",
    reason: `the servers that are connected to it (${sources.map(({ name }) => name).join(", ")}) do not respond either; this machine may be offline. If they are lost too, remove their services from the stack file`,
  };
}

/** A server from which another one is probed, with the ports to probe there. */
interface ProbeSource extends Host {
  readonly endpoints: readonly { readonly address: string; readonly port: number }[];
}

/**
 * Returns the servers that connect to this one, or that it connects to. A firewall may block all others, so their
 * probes prove nothing. If the stack file retains none of the connected machines, returns all other servers.
 */
function probeSourcesOf(state: StateExport, server: string, planned: readonly Host[]): ProbeSource[] {
  const { preflight, teardown } = statusIn(state);
  const preflights = preflight?.servers ?? [];
  const connection = (from: string, to: string) =>
    preflights.find((spec) => spec.server.name === from)?.dials.find(({ name }) => name === to);
  const own = preflights.find((spec) => spec.server.name === server);
  // Every service port counts, also one that only applications use. The advertised address may differ from the SSH host.
  const listening =
    own?.services.flatMap(({ ports }) => ports.filter(({ address }) => !address.startsWith("127."))) ?? [];
  const ports = own ? [...new Set([own.server.ssh.port, ...listening.map(({ port }) => port)])] : [];
  const endpoints = ports.map((port) => ({ address: own?.server.address ?? "", port }));
  const others = (teardown?.servers ?? [])
    .filter(({ name }) => name !== server)
    .map((host) => ({ ...host, endpoints }));
  const connected = others.filter(({ name }) => connection(name, server) ?? connection(server, name));
  const isRetained = ({ name, ssh }: Host) =>
    planned.some((one) => one.name === name && keyOf(one.ssh) === keyOf(ssh));
  return connected.some(isRetained) ? connected : others;
}

/** Probes the target's SSH port and service ports from another server. Many sites block SSH between servers. */
async function probeFrom(
  { name, ssh, endpoints }: ProbeSource,
  target: SshTarget,
): Promise<{ readonly reached: string } | "no response" | "not probed"> {
  const connection = await dial(ssh).catch(() => undefined);
  if (!connection) return "not probed";
  const banner = async () => {
    const socket = await connection.connectTcp(target.host, target.port);
    const [greeting] = await once(socket, "data", { signal: AbortSignal.timeout(limits.openSeconds * 1000) });
    if (!String(greeting).startsWith("SSH-")) throw new Error("not an SSH server");
    return `${name} still receives an SSH banner from ${target.host}`;
  };
  const services = endpoints.map(async ({ address, port }) => {
    (await connection.connectTcp(address, port)).destroy();
    return `${name} can still connect to ${address}:${port}`;
  });
  try {
    return { reached: await Promise.any([banner(), ...services]) };
  } catch (error) {
    // A server that prohibits forwarding has not probed anything.
    const isProhibited = (error as AggregateError).errors.some(
      (one) => one instanceof SshError && one.failure === "prohibited",
    );
    return isProhibited ? "not probed" : "no response";
  } finally {
    await connection.close();
  }
}

/** Tries to log in to a server and returns the error, if any. */
async function tryLogin(target: SshTarget, policy: DialPolicy): Promise<SshError | undefined> {
  try {
    await (await dial(target, policy)).close();
    return undefined;
  } catch (error) {
    if (error instanceof SshError) return error;
    throw error;
  }
}

/** The result of probing a server's last known address. */
type ServerProbeResult =
  /** The address does not respond, but another server of the stack does. */
  | { readonly kind: "nothing" }
  /** A machine with a different host key responds. */
  | { readonly kind: "another machine" }
  /** The original server responds, whether or not the login succeeds. */
  | { readonly kind: "the server" }
  /** Inconclusive, e.g. because no server responds. */
  | { readonly kind: "unknown"; readonly reason: string };

/** The inputs for deciding whether a server may be forgotten. */
export interface RecoverServerRequest {
  readonly server: string;
  /** Its last known SSH target; undefined if it is not in the state. */
  readonly known: SshTarget | undefined;
  /** The server's SSH target in the stack file; undefined if the file assigns no services to the server. */
  readonly named: SshTarget | undefined;
  /** The ID of its machine, if the user's program has created it. */
  readonly machine?: string | undefined;
  readonly answering: ServerProbeResult;
  /** Names of protected resources that would be removed. */
  readonly protectedNames: readonly string[];
  /** Names of the quorums and services with data that run only on the server. Undefined if that is unknown. */
  readonly unreplicated: readonly string[] | undefined;
}

/** Returns all reasons why a server may not be forgotten, each with a remedy. */
export function recoverServerRefusals(request: RecoverServerRequest): Refusal[] {
  const { server, known, named, machine, answering, protectedNames, unreplicated } = request;
  if (!known)
    return [
      `server ${server} is not in the state. If its machine has never booted, remove it from the stack file`,
    ];
  const reasons: Refusal[] = [];
  if (answering.kind === "the server")
    reasons.push(
      `${server} is reachable: remove its services from the stack file and run pulumi up to delete them. ${machine === undefined ? "To delete their data, see npx consortium volumes" : "To replace its machine, switch that off first"}`,
    );
  if (answering.kind === "unknown") {
    const message = `cannot determine whether ${server} is lost: ${answering.reason}`;
    // The next update deletes such a machine, so it cannot return with the same keys.
    reasons.push(machine === undefined ? message : { message, accept: "unreachable-servers" });
  }
  if (named && keyOf(named) === keyOf(known))
    reasons.push(
      `the stack file still assigns services to ${server} with the lost machine's host key: remove or move them (pulumi preview says which cannot move), ` +
        "or set hostKey to the new machine's key",
    );
  if (protectedNames.length > 0)
    reasons.push({
      message: `protected resources on the server: ${protectedNames.join(", ")}`,
      accept: "data-loss",
    });
  if (!unreplicated)
    reasons.push({
      message: `${server} has volumes, and the state does not say whether another server has replicas of them`,
      accept: "data-loss",
    });
  else if (unreplicated.length > 0)
    reasons.push({
      message: `no other server has a replica of ${unreplicated.join(", ")}. Data that only this server had remains only in backups (docs/guides/backup.md)`,
      accept: "data-loss",
    });
  return reasons;
}

/** Returns the host key without its comment. */
function keyOf({ hostKey }: SshTarget): string {
  return hostKey.split(" ").slice(0, 2).join(" ");
}
