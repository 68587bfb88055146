import { withRuntime } from "../../runtime/create-runtime.js";
import type { Runtime } from "../../runtime/runtime.js";
import { unmetQuorumConditions } from "../../topology/health/quorum/in-sync.js";
import type { Health } from "../../topology/health/quorum/rules.js";
import type { Action } from "../action.js";
import { buildBootstrapMarker, rebuildTimes } from "../records/bootstrap-marker.js";
import { createUpLease, withLease } from "../records/lease.js";
import { recordStoreOf } from "../records/open.js";
import { bootstrapMarkersIn, isBootstrapping, readStoredState } from "../records/stored-state.js";
import type { BootstrapGateSpec, HealthyGateSpec, WatchedQuorum } from "../specs.js";
import { type GateSecrets, withClient } from "./client-port.js";
import type { QuorumWait } from "./wait-for-health.js";
import { waitForQuorum } from "./wait-for-quorum.js";

/** Waits until the quorum is healthy, then writes the bootstrap marker on its servers. See {@link BootstrapGateSpec}. */
export const bootstrapGate: Action<
  BootstrapGateSpec,
  GateSecrets,
  { readonly rebuiltAt?: Readonly<Record<string, string>> }
> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime, connections) => {
      const quorum = withClient(spec.quorum, secrets);
      const found = await readStoredState(quorum, connections);
      const waitUntilHealthy = () => waitUntilQuorumHealthy(quorum, runtime);
      // A quorum that is still bootstrapping needs no lease: no other operator acts on it.
      await (isBootstrapping(found)
        ? waitUntilHealthy()
        : withLease(createUpLease(quorum), connections, "give back", waitUntilHealthy));
      const accepted = [...found.kept.values()].flatMap((kept) => kept.accepted);
      const stamp = buildBootstrapMarker(quorum, bootstrapMarkersIn(found), new Date(), accepted);
      await recordStoreOf(quorum, connections).writeBootstrapMarker(quorum, stamp);
      const rebuiltAt = rebuildTimes(stamp);
      return rebuiltAt ? { rebuiltAt } : {};
    }),
};

/** Waits until the quorum is healthy after members were restarted. Writes no marker. See {@link HealthyGateSpec}. */
export const healthyGate: Action<HealthyGateSpec, GateSecrets> = {
  run: (spec, secrets) =>
    withRuntime((runtime) => waitUntilQuorumHealthy(withClient(spec.quorum, secrets), runtime)),
};

/** Waits until every member is up and all replicas are in sync. @throws Error with the unmet conditions */
export function waitUntilQuorumHealthy(
  quorum: WatchedQuorum,
  runtime: Runtime,
  options: Pick<QuorumWait, "again"> = {},
): Promise<void> {
  const evaluate = (health: Health) => unmetQuorumConditions(quorum, health);
  const messages = { title: `${quorum.name} is not healthy`, goal: `${quorum.name} is healthy` };
  return waitForQuorum({ ...messages, quorum, evaluate, ...options }, runtime);
}
