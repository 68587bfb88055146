import type { common } from "@hyperledger/fabric-protos";
import { membershipIn, removeFromConsenterSet } from "../membership.js";
import { organizationsIn } from "../partners.js";
import { decode } from "../wire.js";
import type { ChannelChange } from "./next-change.js";

/**
 * Returns the change that removes an orderer from a channel's consenters and endpoints, or undefined if it is in
 * neither. An organisation's last endpoint is retained, because Fabric requires at least one.
 * @param address `host:port`
 * @param own the stack's MSP IDs. Another owner can list the same address in its group
 */
export function withoutOrderer(
  present: common.ConfigGroup,
  address: string,
  own: readonly string[],
): ChannelChange | undefined {
  const to = present.cloneMessage();
  const votes = membershipIn(to)?.of(to).includes(address);
  if (votes) removeFromConsenterSet(to, address);
  const unlisted = organizationsIn(to, "Orderer").filter(
    ({ mspId, group }) => own.includes(mspId) && unlist(group, address),
  );
  if (!votes && unlisted.length === 0) return undefined;
  return { what: `the orderer at ${address} is removed from the channel until it catches up`, to };
}

/** Removes an address from an organisation's orderer endpoints. Returns whether it was removed. */
function unlist(organization: common.ConfigGroup, address: string): boolean {
  const value = organization.getValuesMap().get("Endpoints");
  if (!value) return false;
  const endpoints = decode.addresses(value.getValue_asU8());
  const left = endpoints.getAddressesList().filter((one) => one !== address);
  if (left.length === 0 || left.length === endpoints.getAddressesList().length) return false;
  endpoints.setAddressesList(left);
  value.setValue(endpoints.serializeBinary());
  return true;
}
