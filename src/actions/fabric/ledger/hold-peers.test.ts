import { describe, expect, onTestFinished, test, vi } from "vitest";
import { extended, newChain, storedNetwork } from "../../../../test/support/actions/fabric/stored-network.js";
import * as scope from "../../../runtime/scope.js";
import * as volumes from "../../../runtime/volume.js";
import { awaitedFile } from "../../../topology/fabric/plan/peer-start.js";
import { holdPeers } from "./hold-peers.js";
import { exposureCheck } from "./revocation-check.js";

const before = extended(newChain("etcdraft"), 2);
const revoked = extended(before, 1, { lastConfig: 3 });
const latest = extended(revoked, 2, { lastConfig: 3 });

const readOnly = async () => () => Promise.reject(new Error("read-only file system"));

function network(...peers: Parameters<typeof storedNetwork>[1]) {
  const stored = storedNetwork([before, latest, "unreachable"], peers);
  return {
    ...stored,
    spec: { ...stored.spec, risks: [] },
    hold: (...risks: string[]) => holdPeers({ ...stored.spec, risks }, (_, work) => work(stored.open)),
    awaited: async (peer: string) =>
      String(await stored.shellOf(peer)(`cat ${awaitedFile} 2>/dev/null || :`)),
  };
}

test("only a peer that lacks the latest configuration awaits it, and a lost peer blocks nothing", async () => {
  const { hold, awaited } = network(before, revoked, latest, "lost", "unreachable");
  await hold();
  expect(await Promise.all(["p0", "p1", "p2"].map(awaited))).toEqual(["mychannel 4\n", "", ""]);
});

test("a height from before a restore is withdrawn, because the channel may never reach it", async () => {
  const { hold, awaited, write } = network(revoked);
  write(`p0/${awaitedFile}`, "mychannel 90\n");
  await hold();
  expect(await awaited("p0")).toBe("");
});

test("accepting the risk releases a waiting peer", async () => {
  const { hold, awaited } = network(before);
  await hold();
  await hold("revoked-keys");
  expect(await awaited("p0")).toBe("ACCEPTED\n");
});

test("a withdrawal that fails is reported with its remedy", async () => {
  const { spec, open, write } = network(revoked);
  write(`p0/${awaitedFile}`, "mychannel 90\n");
  const warning = vi.spyOn(scope, "logWarning").mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  await holdPeers(spec, (access, work) => work(access === "write" ? readOnly : open));
  expect(warning.mock.calls.join()).toMatch(/p0 may wait.*read-only file system.*service restart p0/s);
});

describe("if a volume that needs the record cannot be written,", () => {
  const holdReadOnly = (running: string[], risks: string[] = []) => {
    const { spec, open } = network(before);
    return holdPeers(
      { ...spec, risks },
      (access, work) => work(access === "write" ? readOnly : open),
      running,
    );
  };

  test("its peer is not started, unless the risk is accepted", async () => {
    await expect(holdReadOnly([])).rejects.toThrow(
      /p0 was not started.*CONSORTIUM_ACCEPT=prod:revoked-keys/s,
    );
    await holdReadOnly([], ["revoked-keys"]);
  });

  test("a running peer blocks nothing", () => expect(holdReadOnly(["p0"])).resolves.toBeUndefined());
});

test("an update holds the peers before it starts them", async () => {
  const { spec, open, awaited } = network(before);
  vi.spyOn(volumes, "withVolumes").mockImplementation((_connections, _access, work) => work(open));
  onTestFinished(() => void vi.restoreAllMocks());
  await exposureCheck.run({ ...spec, revoked: [] }, {});
  expect(await awaited("p0")).toBe("mychannel 4\n");
});
