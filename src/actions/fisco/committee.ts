import { isDeepStrictEqual } from "node:util";
import { permittedAccounts } from "../../protocols/fisco/rpc.js";
import { type GovernedTable, permissionCalls } from "../../protocols/fisco/transactions.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { Deadline, failedAttempt, pollUntil } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { logWarning } from "../../runtime/scope.js";
import {
  type Permissions,
  permissionChanges,
  permissionDrift,
} from "../../topology/fisco/changes/committee.js";
import type { Action } from "../action.js";
import { createUpLease, withLease } from "../records/lease.js";
import type { GateMember } from "../specs.js";
import { applyChange, type MembershipSecrets, type MembershipSpec } from "./membership.js";
import { transportOf } from "./sealer.js";
import { activeSealers, agreementSeconds, previewSeconds } from "./system-config.js";

/** The account that must govern a 2.9 chain. */
export interface CommitteeSpec extends MembershipSpec {
  /** Its address, with `0x`. */
  readonly admin: string;
  /** Changes with the nodes' containers, so that the action also runs on ledgers that were restored or created again. */
  readonly containers?: string;
}

/** `fisco:Committee`: makes the admin account the committee, and revokes the permissions of accounts outside it. */
export const fiscoCommittee: Action<CommitteeSpec, MembershipSecrets> = {
  run: (spec, secrets) =>
    ConnectionPool.during(async (connections) => {
      const { chain, admin } = spec;
      const runtime = createRuntime(connections);
      const { found } = await readPermissions(spec, runtime);
      const others = found.committee.filter((account) => account !== admin);
      const changes = permissionChanges(found, admin);
      if (others.length > 0)
        logWarning(`the committee also has ${others.join(", ")}, which can change the chain's members`);
      if (changes.length === 0) return;
      await withLease(createUpLease(spec.quorum), connections, "give back", async () => {
        const { found: current, sender } = await readPermissions(spec, runtime);
        for (const { text, table, account } of permissionChanges(current, admin)) {
          const call = table
            ? permissionCalls.revoke(chain, table, account)
            : permissionCalls.grantCommittee(chain, account);
          await applyChange(spec, secrets, runtime, sender, { text, call });
        }
        await pollUntil(new Deadline(agreementSeconds), "the new permissions", async () => {
          const [left] = permissionChanges((await readPermissions(spec, runtime)).found, admin);
          return left ? { observed: `still to do: ${left.text}` } : { done: true };
        });
      });
    }),
  observe: (spec) =>
    ConnectionPool.during(async (connections) => {
      const { found } = await readPermissions(spec, createRuntime(connections), previewSeconds);
      return permissionDrift(found, spec.admin);
    }, failFast),
};

/** `fisco-committee-preview`: lists the transactions, and fails if other accounts are the committee. */
export const fiscoCommitteePreview: Action<CommitteeSpec, Record<string, never>, readonly string[]> = {
  run: (spec) =>
    ConnectionPool.during(async (connections) => {
      const read = await readPermissions(spec, createRuntime(connections), previewSeconds).catch(
        () => undefined,
      );
      // The update may be what starts the nodes.
      if (!read) return ["committee: unknown → the admin account"];
      return permissionChanges(read.found, spec.admin).map(({ text }) => text);
    }, failFast),
};

/** Returns the permissions on which all active sealers agree. No single node's response decides a change. */
function readPermissions(spec: CommitteeSpec, runtime: Runtime, seconds = agreementSeconds) {
  const { chain, admin } = spec;
  const readOn = async (member: GateMember): Promise<Permissions> => {
    const transport = transportOf(await runtime.to(member), member);
    const read = (table: GovernedTable) =>
      permittedAccounts(transport, Number(chain.groupId), admin, permissionCalls.query(chain, table));
    return {
      committee: await read("committee"),
      membership: await read("membership"),
      settings: await read("settings"),
    };
  };
  const attempt = async () => {
    const { sealers, sender } = await activeSealers(spec, runtime);
    const [found, ...others] = await Promise.all(sealers.map(readOn));
    const differing = others.findIndex((one) => !isDeepStrictEqual(one, found));
    if (!found || differing !== -1)
      throw new Error(`they differ between ${sender.name} and ${sealers[differing + 1]?.name}`);
    return { done: { found, sender } };
  };
  return pollUntil(new Deadline(seconds), "the chain's permissions", () => attempt().catch(failedAttempt));
}
