/** Each finding of an operation's observation must become a refusal, with the ID that may override it. */

import { describe, expect, test } from "vitest";
import { rollBack } from "./backup/restore-rollback.js";
import { abandonServices, restoreServices } from "./backup/restore-service.js";
import { deleteChannelOperation } from "./fabric/delete-channel.js";
import { recoverQuorumOperation } from "./fabric/recovery/run.js";
import { unjoinOperation } from "./fabric/unjoin.js";
import type { Refusal } from "./operation.js";
import { hibernateOperation, wakeOperation } from "./power/hibernation.js";
import { restartOperation } from "./power/restart.js";
import { startOperation } from "./power/start.js";
import { stopOperation } from "./power/stop.js";
import { deleteVolumesOperation } from "./recovery/delete-volumes.js";
import { lastCopyRefusal } from "./recovery/last-copies.js";
import { recoverNodeOperation } from "./recovery/recover-node.js";

/** The fields of an observation that a decision reads. */
type Findings<T> = T extends ReadonlyMap<unknown, unknown> ? T : { readonly [K in keyof T]?: Findings<T[K]> };

/** A change of a safe observation, a part of the message, and the ID that overrides the refusal. */
type Row<Observed> = readonly [change: Findings<Observed>, message: string, accept?: string];

function decides<Observed>(
  name: string,
  { refusals }: { refusals(observed: Observed): readonly Refusal[] },
  safe: NoInfer<Findings<Observed>>,
  rows: readonly NoInfer<Row<Observed>>[],
) {
  const refused = (change: object) =>
    refusals({ ...safe, ...change } as Observed)
      .map((one) => (typeof one === "string" ? { message: one } : one))
      .map(({ message, accept }) => ({ message, accept }));
  describe(name, () => {
    test("is not refused without a finding", () => expect(refused({})).toEqual([]));
    test.each(rows.map(([change, message, accept]) => ({ change, message, accept })))(
      "is refused: $message",
      ({ change, message, accept }) =>
        expect(refused(change as object)).toEqual([{ message: expect.stringContaining(message), accept }]),
    );
  });
}

const node = { name: "node0" };
const lastCopies = lastCopyRefusal("node0", ["prices"]);

decides("backup restore --abandon", rollBack, { obstacles: [] }, [
  [{ obstacles: ["no source"] }, "no source"],
]);

decides("backup restore SERVICE", restoreServices, { dataRefusals: [], pending: [] }, [
  [{ dataRefusals: ["has data"] }, "has data"],
  [{ pending: [{ message: "edited", accept: "pending-changes" }] }, "edited", "pending-changes"],
]);

decides("backup restore SERVICE --abandon", abandonServices, { moving: [] }, [
  [
    { moving: [{ service: "node0", location: "its volume", removal: "rm" }] },
    "node0 has partly restored data",
  ],
]);

const member = {
  service: node,
  quorum: { members: [] },
  health: { members: {} },
  found: { refused: [], joining: [] },
  isVoter: true,
  unplanned: [],
  lastCopies: [],
  missing: [],
};

decides("recover node", recoverNodeOperation, { members: [member], unreplicated: [], pending: [] }, [
  [
    { unreplicated: [{ name: "peers", accept: "empty-start:peers" }] },
    "ran only on a lost server",
    "empty-start:peers",
  ],
  [{ members: [member, { ...member, found: { refused: ["last copy"], joining: [] } }] }, "last copy"],
  [{ members: [{ ...member, unplanned: ["node1 would be deleted"] }] }, "node1 would be deleted", "outage"],
  [{ members: [{ ...member, lastCopies }] }, "last copy of prices", "data-loss"],
  [{ members: [{ ...member, missing: ["no image"] }] }, "no image"],
  [{ pending: [{ message: "edited", accept: "pending-changes" }] }, "edited", "pending-changes"],
]);

decides("recover quorum", recoverQuorumOperation, { sharedChannels: [], heights: { ch: 5 }, pending: [] }, [
  [{ sharedChannels: ["ch"] }, "other owners may have later blocks of ch"],
  [{ sharedChannels: ["ch"], partnerHeight: { ch: 6 } }, "forks the chain"],
  [{ pending: [{ message: "edited", accept: "pending-changes" }] }, "edited", "pending-changes"],
]);

decides("volumes delete", deleteVolumesOperation, { reasons: [], lastCopies: [] }, [
  [{ reasons: ["in use"] }, "in use"],
  [{ lastCopies }, "last copy of prices", "data-loss"],
]);

decides("channel unjoin", unjoinOperation, { service: node, ledger: { lastCopies: [], refused: [] } }, [
  [{ ledger: { lastCopies: ["prices"], refused: [] } }, "last copy of prices", "data-loss"],
  [{ ledger: { lastCopies: [], refused: ["last endorser"] } }, "last endorser"],
]);

decides(
  "channel delete",
  deleteChannelOperation,
  { channel: "ch", restart: { refused: [] }, unread: new Map(), edits: [], otherOwners: [], lastCopies: [] },
  [
    [{ lastCopies: ["prices"] }, "last copy of prices", "data-loss"],
    [{ restart: { refused: ["no quorum"] } }, "no quorum"],
    [{ unread: new Map([["node0", "cannot be read"]]) }, "cannot be read"],
    [{ edits: ["a peer"] }, "a change that is not deployed (a peer)"],
    [{ otherOwners: ["Org9MSP"] }, "members of other owners (Org9MSP)", "partner-outage"],
  ],
);

decides("service restart", restartOperation, { absent: [], refused: [], outages: [] }, [
  [{ absent: [node] }, "the container of node0 is missing"],
  [{ refused: ["no quorum"] }, "no quorum"],
  [{ outages: ["the only peer"] }, "the only peer", "outage"],
]);

decides("service stop", stopOperation, { losses: [] }, [[{ losses: ["no quorum"] }, "no quorum", "outage"]]);

decides("service start", startOperation, { stopped: [], absent: [] }, [[{ absent: ["node0"] }, "node0"]]);

decides("network hibernate", hibernateOperation, { isHibernated: false, unread: [], outages: [] }, [
  [{ unread: ["node0"] }, "cannot read the heights of node0", "unread-ledger:node0"],
  [{ outages: [{ message: "Org9", accept: "partner-outage" }] }, "Org9", "partner-outage"],
]);

decides("network wake", wakeOperation, { absent: [], reasons: [] }, [
  [{ absent: [node], reasons: ["node0 is missing"] }, "node0 is missing", "lower-heights"],
]);
