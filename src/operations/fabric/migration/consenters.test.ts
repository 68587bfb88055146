import { expect, test } from "vitest";
import { issue } from "../../../../dev/lab/stubs/testing/certificates.js";
import { organization, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { fabricPlanOf, referenceStack } from "../../../../test/support/topology/stack.js";
import { channelRoot, type Genesis } from "../../../protocols/fabric/blocks/index.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { observedConsensus, stateChange } from "../../../topology/fabric/changes/migration/changes.js";
import type { CommandContext } from "../../command-context.js";
import { consensusChange } from "./consenters.js";

const { fabric, ...stack } = referenceStack();
if (!fabric) throw new Error("the reference stack has no Fabric network");
const { organization: owner } = fabric.ordering;
const orderers = { orderer0: "o1", orderer1: "o2", orderer2: "o3", orderer3: "p1" };
const planOn = (type: "etcdraft" | "BFT") =>
  fabricPlanOf(
    { ...stack, fabric: { ...fabric, version: "3.1", ordering: { type, organization: owner, orderers } } },
    "prod",
  );
const plan = planOn("etcdraft");
const target = planOn("BFT");
const { tlsCaCertificate } = organization("OrdererMSP");

/** Returns the channel of `plan`, on Raft and in maintenance mode. */
function closedChannel() {
  const { endpoints, batch } = target.networks.fabric.ordering;
  const { consensus } = raftChannel.ordering;
  if (consensus.type !== "etcdraft") throw new Error("the channel is not on Raft");
  const at = Object.values(endpoints);
  const channel: Genesis = {
    ...raftChannel,
    version: "3.1",
    ordering: {
      organizations: [
        { ...organization("OrdererMSP"), endpoints: at.map(({ host, port }) => `${host}:${port}`) },
      ],
      consensus: { ...consensus, consenters: at.map((one) => ({ ...one, certificate: tlsCaCertificate })) },
      batch,
    },
  };
  const closed = stateChange(channelRoot(channel), "maintenance")?.to;
  if (!closed) throw new Error("the channel is open");
  return closed;
}

/** @param shownBy the name in the certificate that an orderer's server returns */
function changeWith(shownBy: (orderer: string) => string) {
  const run = async (name: string) => ({
    code: 0,
    stdout: issue({ commonName: shownBy(name), unit: "orderer", kind: "ec", ca: false }).pem,
  });
  const runtime = {
    to: async ({ name }: { name: string }) => ({ run: () => run(name) }),
  } as unknown as Runtime;
  return consensusChange({
    direction: "to bft",
    context: { plan, runtime } as unknown as CommandContext,
    target,
    network: "3f9a",
    systemChannel: undefined,
    administrators: { sender: { mspId: "", certificate: "", privateKey: "" }, admins: [] },
    tlsCaCertificate,
  });
}

test("the migration fails if an orderer's server returns a certificate with another name", async () => {
  await expect(changeWith(() => "orderer0.example.com")).rejects.toThrow(
    "the signing certificate on orderer1.example.com was issued to orderer0.example.com",
  );
});

test("a channel that an interrupted run already migrated to BFT is not changed", async () => {
  const change = await changeWith((name) => name);
  const changed = change(closedChannel())?.to;
  expect(changed && observedConsensus(changed)).toEqual({ type: "BFT", state: "maintenance" });
  expect(changed && change(changed)).toBeUndefined();
});
