import { expect, test, vi } from "vitest";
import type { ServiceHandle } from "../../../runtime/runtime.js";
import type { GateMember } from "../../specs.js";
import { raftProbe } from "../probes/raft.js";
import { raftProbeWithout } from "./no-system-channel.js";

test("stale metrics of the system channel do not prevent the next orderer from leaving it", async () => {
  const view = { leads: true, hasSeenLeader: true, active: 2, size: 3 };
  const requested = vi.spyOn(raftProbe, "query");
  requested.mockResolvedValue({
    serves: true,
    heights: {},
    consents: { "system-channel": view, mychannel: view },
  });
  const response = await raftProbeWithout("system-channel").query({} as ServiceHandle, {} as GateMember);
  requested.mockRestore();
  expect(response.consents).toEqual({ mychannel: view });
});
