import { common } from "@hyperledger/fabric-protos";
import { expect, test } from "vitest";
import { channelRoot } from "./genesis.js";
import { membershipIn } from "./membership.js";
import { nextChange } from "./next-change.js";
import { raftChannel } from "./testing/network.js";
import { withoutOrderer } from "./without-orderer.js";

const wanted = channelRoot(raftChannel);
const consentersOf = (root: common.ConfigGroup) => membershipIn(root)?.of(root) ?? [];
const endpointsOf = (root: common.ConfigGroup) =>
  [...(root.getGroupsMap().get("Orderer")?.getGroupsMap().values() ?? [])].flatMap((organization) =>
    common.OrdererAddresses.deserializeBinary(
      organization.getValuesMap().get("Endpoints")?.getValue_asU8() ?? new Uint8Array(),
    ).getAddressesList(),
  );

test("a removed orderer loses its consenter entry and endpoint, and the plan restores both", () => {
  const [gone = "", ...others] = consentersOf(wanted);
  const change = withoutOrderer(wanted, gone);
  if (!change) throw new Error("nothing changes");
  expect(consentersOf(change.to)).toEqual(others);
  expect(endpointsOf(wanted)).toContain(gone);
  expect(endpointsOf(change.to)).toEqual(endpointsOf(wanted).filter((address) => address !== gone));
  expect(withoutOrderer(change.to, gone)).toBeUndefined();

  const back = nextChange(change.to, wanted, () => true);
  expect(back?.consenter).toBe(gone);
  const listed = back && nextChange(back.to, wanted, () => true);
  expect(listed && endpointsOf(listed.to)).toEqual(endpointsOf(wanted));
});

test("an organisation keeps its last address", () => {
  const [last = ""] = consentersOf(wanted).slice(-1);
  const change = withoutOrderer(wanted, last);
  if (!change) throw new Error("nothing changes");
  expect(consentersOf(change.to)).not.toContain(last);
  expect(endpointsOf(change.to)).toContain(last);
});
