/** Publishes the revocations that ledgers have lost, between the start of the orderers and that of the peers. */

import { type GuardedLedgers, holdPeers } from "../../actions/fabric/ledger/hold-peers.js";
import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import {
  type AcceptedKeys,
  acceptedAtStart,
  closeExposure,
  lostRevocations,
  recordExposure,
  requirePeersStopped,
} from "../../actions/fabric/ledger/revocation-check.js";
import { publishRevocations } from "../../actions/fabric/revocations.js";
import { observe } from "../../actions/gates/observe.js";
import { checkSigners } from "../../actions/networks.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { withVolumes } from "../../runtime/volume.js";
import { emptyStatus, type Status, statusIn } from "../../state/status.js";
import { mistakenEntries } from "../../topology/fabric/changes/pki/revocation.js";
import { holdersText, type RevokedCertificate, revokedIn } from "../../topology/fabric/changes/pki/trust.js";
import { kafkaQuorum } from "../../topology/fabric/plan/ordering/kafka/brokers.js";
import { ordererQuorum } from "../../topology/fabric/plan/ordering/orderer.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { storedAdmins } from "../../topology/fabric/state/signing-keys.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { type CommandContext, quorumWithClient } from "../command-context.js";
import type { StartGuard } from "../command-hooks.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportDecrypted, exportState } from "../stack/state.js";

const orderingRoles = ["zookeeper", "kafka", "orderer"];

/** Returns undefined if nothing is revoked or accepted. */
export async function revocationGuard(
  stackRef: StackRef,
  context: CommandContext & { readonly plan: PlanWithFabric },
): Promise<StartGuard | undefined> {
  const status = await exportState(stackRef).then(statusIn, () => undefined);
  const plan = status ? withRevokedUsers(context.plan, status) : context.plan;
  // Without the state, any entry of the stack file may have been in force.
  const revoked = status
    ? revokedIn(plan.networks.fabric, status, plan.networks.fabric.revoked)
    : revokedIn(plan.networks.fabric, emptyStatus, plan.networks.fabric.revoked).map((one) => ({
        ...one,
        wasEnforced: true,
      }));
  // The acceptance also releases a peer that waits for the revocations of other owners.
  return revoked.length > 0 || context.accepted.includes("revoked-keys")
    ? new RevocationGuard(stackRef, { ...context, plan }, status ?? emptyStatus, revoked)
    : undefined;
}

/**
 * Keeps the stack file's entries for users, because `certs publish` may have published them without a record. One for a
 * node may be a rotation, and that node must still be able to start.
 */
function withRevokedUsers(plan: PlanWithFabric, status: Status): PlanWithFabric {
  const { fabric } = plan.networks;
  const written = mistakenEntries(plan, issuedIn(status)).length > 0 ? [] : fabric.revoked;
  const revoked = written.filter(({ identity }) => identity.includes("@"));
  return { ...plan, networks: { ...plan.networks, fabric: { ...fabric, revoked } } };
}

class RevocationGuard implements StartGuard {
  readonly #stackRef: StackRef;
  readonly #context: CommandContext & { readonly plan: PlanWithFabric };
  readonly #volumes: GuardedLedgers;
  readonly #status: Status;
  readonly #revoked: readonly RevokedCertificate[];
  /** What the orderers' ledgers accept, by channel. Emptied by the publication. */
  #accepted: AcceptedKeys | undefined;

  constructor(
    stackRef: StackRef,
    context: CommandContext & { readonly plan: PlanWithFabric },
    status: Status,
    revoked: readonly RevokedCertificate[],
  ) {
    this.#stackRef = stackRef;
    this.#context = context;
    this.#volumes = { ...ledgerVolumes(context.plan), risks: context.accepted };
    this.#status = status;
    this.#revoked = revoked;
  }

  /** @throws Error if these services would let a revoked key commit */
  async before(starting: readonly PlannedService[]): Promise<void> {
    await this.#requirePublished(starting);
    const { connections } = this.#context;
    const volumes = this.#volumes;
    const peers = volumes.peers.filter(({ name }) => starting.some((one) => one.name === name));
    if (peers.length > 0)
      await holdPeers({ ...volumes, peers }, (access, work) => withVolumes(connections, access, work));
  }

  async #requirePublished(starting: readonly PlannedService[]): Promise<void> {
    const isOrdering = starting.some(({ role }) => orderingRoles.includes(role));
    if (!isOrdering && starting.every(({ role }) => role !== "peer")) return;
    const { runtime, connections } = this.#context;
    const volumes = this.#volumes;
    this.#accepted ??= await withVolumes(connections, "read", (open) =>
      acceptedAtStart({ ...volumes, revoked: this.#revoked }, open),
    );
    if (this.#accepted.size === 0) return;
    if (await this.#canOrder()) return this.#publish();
    if (!isOrdering) return;
    await requirePeersStopped(volumes, this.#accepted, runtime);
    await this.#unlessAccepted(() => this.#requireKeys());
    const exposure = { ...volumes, revoked: lostRevocations(this.#accepted) };
    if (exposure.revoked.length > 0)
      await withVolumes(connections, "write", (open) => recordExposure(exposure, open));
  }

  /** @throws Error if the started services order, and a revoked key was not kept out */
  async after(started: readonly PlannedService[]): Promise<void> {
    if (!started.some(({ role }) => role === "peer" || orderingRoles.includes(role))) return;
    if (this.#accepted?.size === 0) await this.#closeExposure();
    else if (await this.#canOrder()) await this.#publish();
  }

  async #canOrder(): Promise<boolean> {
    const context = this.#context;
    const quorums = context.plan.quorums.filter(({ name }) => name === ordererQuorum || name === kafkaQuorum);
    const working = quorums.map(async (planned) => {
      const quorum = quorumWithClient(planned, context);
      const health = await observe(quorum, context.runtime);
      return (health.rules.tolerance?.(quorum, health).failures ?? 0) >= 0;
    });
    return (await Promise.all(working)).every(Boolean);
  }

  /** Returns the decrypted status. @throws Error if it lacks the keys, or a signer fails */
  async #requireKeys(): Promise<Status> {
    const [problem] = (await checkSigners(this.#context.plan, this.#status)).findings;
    if (problem) throw new Error(`${problem.path}: ${problem.message}`);
    const status = statusIn(await exportDecrypted(this.#stackRef));
    if (storedAdmins(this.#context.plan.networks.fabric, status).length === 0)
      throw new Error("the state has no admin's key");
    return status;
  }

  async #publish(): Promise<void> {
    const { plan, accepted: risks } = this.#context;
    const channels = [...(this.#accepted?.keys() ?? [])];
    await this.#unlessAccepted(async () => {
      const report = await publishRevocations(plan, await this.#requireKeys(), {
        channels,
        isUrgent: true,
        risks,
      });
      for (const line of report.published) logProgress(`${line} again`);
      if (report.failures.length > 0) throw new Error(report.failures.map(({ text }) => text).join("\n"));
    });
    this.#accepted = new Map();
    await this.#closeExposure();
  }

  async #closeExposure(): Promise<void> {
    const spec = { ...this.#volumes, revoked: this.#revoked };
    await withVolumes(this.#context.connections, "inspect", (open) => closeExposure(spec, open));
  }

  /** Runs a part of the publication. Its failure stops the start only if a revocation that was in force is lost. */
  async #unlessAccepted(work: () => Promise<unknown>): Promise<void> {
    await work().catch((error: unknown) => {
      const accepted: AcceptedKeys = this.#accepted ?? new Map();
      const channels = [...accepted.keys()].join(", ");
      const text = `the revocation of ${holdersText([...accepted.values()].flat())} is not in force in ${channels}, and cannot be published: ${messageOf(error)}`;
      if (lostRevocations(accepted).length === 0 || this.#context.accepted.includes("revoked-keys"))
        return logWarning(`${text}\nRun npx consortium certs publish as soon as possible`);
      throw new Error(
        `${text}\nTo start the nodes although these keys can commit, pass --accept revoked-keys. Then run npx consortium certs publish`,
      );
    });
  }
}
