import { common } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import { raftChannel } from "../../../../../test/support/protocols/blocks/network.js";
import { channelRoot } from "../channel-groups.js";
import { membershipIn } from "../membership.js";
import { nextChange } from "./next-change.js";
import { withoutOrderer } from "./without-orderer.js";

const desired = channelRoot(raftChannel);
const consentersOf = (root: common.ConfigGroup) => membershipIn(root)?.of(root) ?? [];
const endpointsOf = (root: common.ConfigGroup) =>
  [...(root.getGroupsMap().get("Orderer")?.getGroupsMap().values() ?? [])].flatMap((organization) =>
    common.OrdererAddresses.deserializeBinary(
      organization.getValuesMap().get("Endpoints")?.getValue_asU8() ?? new Uint8Array(),
    ).getAddressesList(),
  );

test("a removed orderer loses its consenter entry and endpoint, and the plan restores both", () => {
  const [removed = "", ...others] = consentersOf(desired);
  const change = withoutOrderer(desired, removed, ["OrdererMSP", "Org1MSP"]);
  if (!change) throw new Error("nothing changes");
  expect(consentersOf(change.to)).toEqual(others);
  expect(endpointsOf(desired)).toContain(removed);
  expect(endpointsOf(change.to)).toEqual(endpointsOf(desired).filter((address) => address !== removed));
  expect(withoutOrderer(change.to, removed, ["OrdererMSP", "Org1MSP"])).toBeUndefined();

  const back = nextChange(change.to, desired, () => true);
  expect(back?.consenter).toBe(removed);
  const listed = back && nextChange(back.to, desired, () => true);
  expect(listed && endpointsOf(listed.to)).toEqual(endpointsOf(desired));
});

test("an organisation's last orderer endpoint is not removed", () => {
  const [last = ""] = consentersOf(desired).slice(-1);
  const change = withoutOrderer(desired, last, ["OrdererMSP", "Org1MSP"]);
  if (!change) throw new Error("nothing changes");
  expect(consentersOf(change.to)).not.toContain(last);
  expect(endpointsOf(change.to)).toContain(last);
});
