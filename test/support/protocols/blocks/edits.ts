import { createHash } from "node:crypto";
import { common, msp } from "@hyperledger/fabric-protos";

/** Changes a configuration in place. */
export type Edit = (root: common.ConfigGroup) => unknown;

/** Returns the group at a path such as `Application/Org1MSP`. */
export function groupAt(root: common.ConfigGroup, path: string): common.ConfigGroup {
  const found = path
    .split("/")
    .reduce<common.ConfigGroup | undefined>((at, name) => at?.getGroupsMap().get(name), root);
  if (!found) throw new Error(`no group ${path}`);
  return found;
}

/** Changes the MSP of Org1 in every group that has it. */
export function editMsp(change: (config: msp.FabricMSPConfig) => unknown): Edit {
  return (root) => {
    for (const part of root.getGroupsMap().values()) {
      const value = part.getGroupsMap().get("Org1MSP")?.getValuesMap().get("MSP");
      if (!value) continue;
      const wrapped = msp.MSPConfig.deserializeBinary(value.getValue_asU8());
      const config = msp.FabricMSPConfig.deserializeBinary(wrapped.getConfig_asU8());
      change(config);
      wrapped.setConfig(config.serializeBinary());
      value.setValue(wrapped.serializeBinary());
    }
  };
}

/** Returns a configuration block with modified content and a matching data hash. */
export function forged(
  bytes: Uint8Array,
  change: (content: common.ConfigEnvelope, number: number) => unknown,
): Uint8Array {
  const block = common.Block.deserializeBinary(bytes);
  const envelope = common.Envelope.deserializeBinary(block.getData()?.getDataList_asU8()[0] ?? bytes);
  const payload = common.Payload.deserializeBinary(envelope.getPayload_asU8());
  const content = common.ConfigEnvelope.deserializeBinary(payload.getData_asU8());
  const before = Buffer.from(content.serializeBinary());
  change(content, block.getHeader()?.getNumber() ?? 0);
  if (before.equals(content.serializeBinary())) return bytes;
  payload.setData(content.serializeBinary());
  envelope.setPayload(payload.serializeBinary());
  block.getData()?.setDataList([envelope.serializeBinary()]);
  block.getHeader()?.setDataHash(createHash("sha256").update(envelope.serializeBinary()).digest());
  return block.serializeBinary();
}
