import { isOlder, nodeDirectory } from "../../protocols/fisco/release.js";
import { systemConfigCall } from "../../protocols/fisco/transactions.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { scaled } from "../../runtime/limits.js";
import { asHost } from "../../runtime/pod.js";
import { Deadline, failedAttempt, pollUntil } from "../../runtime/poll.js";
import { lastLines } from "../../runtime/process.js";
import type { Runtime } from "../../runtime/runtime.js";
import { quote } from "../../runtime/ssh/quote.js";
import {
  type Consensus,
  consensusOf,
  type SealerHealth,
  shortId,
} from "../../topology/fisco/health/quorum/consensus.js";
import {
  compatibilityKey,
  foreignIds,
  type SettingChange,
  settingText,
  unableToFollow,
} from "../../topology/fisco/health/quorum/system-config.js";
import { nodeProgram } from "../../topology/fisco/plan/node.js";
import type { AcceptedFor, Action } from "../action.js";
import { waitForHealth } from "../gates/wait-for-health.js";
import { createUpLease, withLease } from "../records/lease.js";
import { acceptance } from "../risks.js";
import type { GateMember } from "../specs.js";
import { applyChange, type MembershipSecrets, type MembershipSpec, observeChain } from "./membership.js";
import { rpcOf } from "./sealer.js";

/** The system settings that a stack manages. */
export interface SystemConfigSpec extends MembershipSpec {
  readonly values: Readonly<Record<string, string>>;
}

/** `fisco:SystemConfig`: sends one transaction for each setting that differs, and waits until the sealers report it. */
export const fiscoSystemConfig: Action<SystemConfigSpec, MembershipSecrets> = {
  run: (spec, secrets, _previous, acceptedFor) =>
    ConnectionPool.during(async (connections) => {
      const runtime = createRuntime(connections);
      if ((await readChanges(spec, runtime)).changes.length === 0) return;
      await withLease(createUpLease(spec.quorum), connections, "give back", async () => {
        const { changes, sender, consensus } = await readChanges(spec, runtime);
        for (const change of changes) {
          const { key, to } = change;
          if (key === compatibilityKey) {
            refuseRaise(spec, change, consensus, acceptedFor);
            await waitForHealth(
              {
                title: `${key} was not raised`,
                goal: "every node can follow",
                quorum: spec.quorum,
                evaluate: (health) => unableToFollow(spec.quorum, health as SealerHealth, spec.chain.version),
              },
              () => observeChain(spec, runtime),
              runtime,
            );
            await requireSupport(spec, sender, to, connections);
          }
          const call = systemConfigCall(spec.chain, key, to);
          await applyChange(spec, secrets, runtime, sender, { text: settingText(change), call });
          await pollUntil(new Deadline(agreementSeconds), `${key} to be ${to}`, async () => {
            const left = (await readChanges(spec, runtime)).changes.find((one) => one.key === key);
            return left ? { observed: left.from } : { done: true };
          });
        }
      });
    }),
  observe: (spec) =>
    ConnectionPool.during(async (connections) => {
      const { changes } = await readChanges(spec, createRuntime(connections), previewSeconds);
      return Object.fromEntries(changes.map(({ key, from }) => [key, from]));
    }, failFast),
};

/** `fisco-system-preview`: lists the transactions, and fails if the raise would be refused. */
export const fiscoSystemPreview: Action<SystemConfigSpec, Record<string, never>, readonly string[]> = {
  run: (spec, _secrets, _previous, acceptedFor) =>
    ConnectionPool.during(async (connections) => {
      const read = await readChanges(spec, createRuntime(connections), previewSeconds).catch(() => undefined);
      // The update may be what starts the nodes.
      if (!read)
        return Object.entries(spec.values).map(([key, to]) => settingText({ key, from: "unknown", to }));
      for (const change of read.changes)
        if (change.key === compatibilityKey) refuseRaise(spec, change, read.consensus, acceptedFor);
      return read.changes.map(settingText);
    }, failFast),
};

/** Time limits for the active sealers to report the same values. They differ while a block is being committed. */
export const agreementSeconds = 60;
export const previewSeconds = 3;

/** Returns the stack's active sealers, and one that can take a transaction. @throws Error if there is none */
export async function activeSealers(spec: MembershipSpec, runtime: Runtime) {
  const consensus = consensusOf(spec.quorum, await observeChain(spec, runtime));
  const sealers = spec.quorum.members.filter((member) =>
    consensus.responding.some(
      ({ name, state }) => name === member.name && consensus.active.has(state.nodeId),
    ),
  );
  const [sender] = sealers;
  if (!sender) throw new Error("no sealer of this stack is active");
  return { consensus, sealers, sender };
}

/** Returns the differing settings, the irreversible one last. No single node's response decides a change. */
function readChanges(spec: SystemConfigSpec, runtime: Runtime, seconds = agreementSeconds) {
  const keys = Object.keys(spec.values).sort(
    (a, b) => Number(a === compatibilityKey) - Number(b === compatibilityKey),
  );
  const attempt = async () => {
    const { consensus, sealers, sender } = await activeSealers(spec, runtime);
    const changes: SettingChange[] = [];
    for (const key of keys) {
      const found = await Promise.all(
        sealers.map(async (one) => rpcOf(await runtime.to(one), one).systemConfig(key)),
      );
      if (new Set(found).size > 1)
        throw new Error(`${key} is ${sealers.map(({ name }, at) => `${found[at]} on ${name}`).join(", ")}`);
      changes.push({ key, from: found[0] ?? "", to: spec.values[key] ?? "" });
    }
    return { done: { consensus, sender, changes: changes.filter(({ from, to }) => from !== to) } };
  };
  return pollUntil(new Deadline(seconds), "the chain's system settings", () =>
    attempt().catch(failedAttempt),
  );
}

function refuseRaise(
  { nodes, quorum: { stack } }: SystemConfigSpec,
  { from, to }: SettingChange,
  consensus: Consensus,
  acceptedFor: AcceptedFor,
): void {
  if (isOlder(to, from))
    throw new Error(
      `fisco.compatibilityVersion: the chain has ${from}, which cannot be lowered to ${to}.\nNext: set it to "${from}", or remove it.`,
    );
  const partners = nodes.filter(({ partner, role }) => partner && role !== "free").map(({ name }) => name);
  const others = [
    ...partners,
    ...foreignIds(
      consensus,
      nodes.map(({ id }) => id),
    ).map(shortId),
  ];
  if (others.length > 0 && !acceptedFor(stack).includes("partner-version"))
    throw new Error(
      `fisco.compatibilityVersion: the versions of ${others.join(", ")} cannot be read, and a node before ${to} would reject every later block.\n` +
        `Next: when their owners have confirmed the upgrade, run ${acceptance(stack, "partner-version")} pulumi up`,
    );
}

/**
 * Starts a node's image without a network on an empty chain of this version. Some releases do not support their own version
 * number (3.2.2, 3.10.3), and raising a chain to it would halt the chain.
 */
async function requireSupport(
  { chain }: SystemConfigSpec,
  { server, container }: GateMember,
  version: string,
  connections: ConnectionPool,
): Promise<void> {
  const start = `set -e; mkdir /check; cd /check; tar -x; echo '{"nodes":[]}' >nodes.json
sed -i 's/^listen_ip=.*/listen_ip=127.0.0.1/; s/^${compatibilityKey}=.*/${compatibilityKey}=${version}/' config.*
{ timeout 60 ${nodeProgram(chain).join(" ")} 2>&1 & } | while read -r line; do echo "$line"; case $line in *"is running"*) break; esac; done`;
  const printed = await connections.runAsRoot(
    asHost(server),
    "starting a temporary node",
    `docker exec ${quote(container)} tar -C ${nodeDirectory} -c conf config.ini config.genesis |
docker run -i --rm --log-driver=none --network none --entrypoint sh "$(docker inspect -f '{{.Image}}' ${quote(container)})" -c ${quote(start)}`,
    scaled(120),
  );
  if (!printed.includes("is running"))
    throw new Error(
      `fisco.compatibilityVersion was not raised, because a node does not start with ${version}:\n${lastLines(printed, 3)}\n` +
        "Next: use the value from upstream's release notes.",
    );
}
