import { platformOf, withRuntime } from "../../runtime/create-runtime.js";
import type { Runtime } from "../../runtime/runtime.js";
import { logWarning } from "../../runtime/scope.js";
import { downMembers, isUp } from "../../topology/health/quorum/health.js";
import { lossWithout } from "../../topology/health/quorum/may-restart.js";
import type { Action } from "../action.js";
import { loadQuorumProbe } from "../probes.js";
import { createUpLease, withLease } from "../records/lease.js";
import { isBootstrapping, readStoredState } from "../records/stored-state.js";
import type { GateMember, GateQuorum } from "../specs.js";
import { type GateSecrets, withClient } from "./client-port.js";
import { type ServedChannels, type Stop, waitUntilMayStop } from "./may-stop.js";
import { observe } from "./observe.js";
import { refuseDataLoss } from "./ready.js";
import { waitForQuorum } from "./wait-for-quorum.js";

/** A member that is about to be deleted. It is not in `quorum` if it was removed from the stack. */
export interface QuorumCheckSpec {
  readonly quorum: GateQuorum;
  /** The member as last applied. */
  readonly member: GateMember;
  /** Set if the member might not be replaced after all. The check then releases the lease, as no later gate may run. */
  readonly precaution?: true;
  /** The channels that the member serves. */
  readonly channels?: ServedChannels | undefined;
}

/** Passes if the quorum and the channels keep working without a member. Runs immediately before the member is deleted. */
export const quorumCheck: Action<QuorumCheckSpec, GateSecrets> = {
  run: ({ member, precaution, channels, ...spec }, secrets) =>
    withRuntime(async (runtime, connections) => {
      const planned = withClient(spec.quorum, secrets);
      const replaced = planned.members.some(({ name }) => name === member.name);
      const leased = (work: () => Promise<void>) =>
        withLease(
          createUpLease(planned),
          connections,
          replaced && !precaution ? "pass on" : "give back",
          work,
        );
      if (isBootstrapping(await readStoredState(planned, connections)))
        return channels && leased(() => requireMayStop({ service: member.name, channels }, runtime));
      await platformOf(member.server).requireDurableVolumes();
      const old = { ...member, ...secrets };
      const quorum = replaced ? await atOldEndpoint(planned, old, runtime) : planned;
      await leased(async () => {
        await requireMayStop(
          { service: member.name, quorum, removed: replaced ? [] : [old], channels },
          runtime,
        );
        // The disk may have been lost since the ready gate, and Docker would create an empty volume for the new container.
        if (replaced)
          refuseDataLoss(
            planned,
            await readStoredState(planned, connections),
            (await loadQuorumProbe(planned.kind)).rules,
          );
      });
    }),
};

/** Passes if the channels keep working without a service that belongs to a member of `leased`. */
export const availabilityCheck: Action<{
  readonly service: string;
  readonly channels: ServedChannels;
  readonly leased: GateQuorum;
}> = {
  run: ({ leased, ...stop }) =>
    withRuntime((runtime, connections) =>
      withLease(createUpLease(leased), connections, "give back", () => requireMayStop(stop, runtime)),
    ),
};

async function requireMayStop(stop: Stop, runtime: Runtime): Promise<void> {
  for (const warning of await waitUntilMayStop(stop, runtime)) logWarning(warning);
}

/**
 * Passes if the other members form a quorum without this one, even if it is down already. A member that restarts with a
 * new key has no vote until they have accepted that key.
 */
export const rekeyCheck: Action<{ readonly quorum: GateQuorum; readonly member: string }, GateSecrets> = {
  run: ({ member, ...spec }, secrets) =>
    withRuntime((runtime) => {
      const quorum = withClient(spec.quorum, secrets);
      return waitForQuorum(
        {
          title: `${quorum.name}: ${member} did not get its new key`,
          goal: `the other members of ${quorum.name} form a quorum`,
          quorum,
          stopping: [member],
          evaluate(health) {
            const loss = lossWithout(quorum, health, member);
            const refused = loss.refused ?? loss.warnings[0];
            // Its own missing container would shorten the wait, which an election after a long outage needs.
            const down = downMembers(quorum, health).filter((one) => one.member !== member);
            return refused ? [{ member: "refused", condition: refused }, ...down] : [];
          },
          again: "start the other members with npx consortium service start, and run pulumi up again",
        },
        runtime,
      );
    }),
};

/** Returns the quorum with a member's old endpoint if that is still up. A changed port or server is not in use yet. */
async function atOldEndpoint(quorum: GateQuorum, old: GateMember, runtime: Runtime): Promise<GateQuorum> {
  const health = await observe({ ...quorum, members: [old] }, runtime).catch(() => undefined);
  if (!health || !isUp(old, health)) return quorum;
  return { ...quorum, members: quorum.members.map((one) => (one.name === old.name ? old : one)) };
}
