import { encodeCall, precompiled } from "./abi.js";

/** Address of the precompiled contract name service (CNS) on every chain (FISCO-BCOS libprecompiled/Common.h). */
export const cnsAddress = precompiled(0x1004);

/** Result of inserting an existing name and version (upstream's CODE_ADDRESS_AND_VERSION_EXIST). */
export const nameTaken = -51200;

export const cnsMethods = {
  byName: "selectByName(string)",
  byNameAndVersion: "selectByNameAndVersion(string,string)",
  insert: "insert(string,string,string,string)",
} as const;

/** An entry in the name service. */
export interface CnsEntry {
  readonly name: string;
  readonly version: string;
  readonly address: string;
  readonly abi: string;
}

/** Encodes the call that inserts an entry. */
export function encodeInsert({ name, version, address, abi }: CnsEntry): string {
  return encodeCall(cnsMethods.insert, name, version, address, abi);
}
