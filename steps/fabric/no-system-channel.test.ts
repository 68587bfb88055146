import { expect, test, vi } from "vitest";
import type { ReachedService } from "../../hosts/reach.js";
import type { GateMember } from "../specs.js";
import { raftAskerWithout } from "./no-system-channel.js";
import { raftAsker } from "./raft.js";

test("stale metrics of the system channel do not prevent the next orderer from leaving it", async () => {
  const view = { leads: true, hasSeenLeader: true, active: 2, size: 3 };
  const asked = vi.spyOn(raftAsker, "ask");
  asked.mockResolvedValue({
    serves: true,
    heights: {},
    consents: { "system-channel": view, mychannel: view },
  });
  const answer = await raftAskerWithout("system-channel").ask({} as ReachedService, {} as GateMember);
  asked.mockRestore();
  expect(answer.consents).toEqual({ mychannel: view });
});
