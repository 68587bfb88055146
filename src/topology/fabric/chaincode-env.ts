/** The parameters of a chaincode server. */
export interface ServedChaincode {
  readonly port: number;
  readonly packageId: string;
  /** MSP id of the peer's organisation. */
  readonly mspId: string;
}

/**
 * Returns the environment of a chaincode server. Go programs and Node's start command read `CHAINCODE_ID`; the Java
 * shim reads `CORE_CHAINCODE_ID_NAME`. In all three shims, `getMspId` returns `CORE_PEER_LOCALMSPID`.
 *
 * Source: Fabric docs, cc_basic.md; fabric-chaincode-java, ChaincodeBase.java; fabric-chaincode-node, stub.js;
 * fabric-chaincode-go, shim/stub.go.
 */
export function serverEnvironment({ port, packageId, mspId }: ServedChaincode) {
  return {
    CHAINCODE_SERVER_ADDRESS: `0.0.0.0:${port}`,
    CHAINCODE_ID: packageId,
    CORE_CHAINCODE_ID_NAME: packageId,
    CORE_PEER_LOCALMSPID: mspId,
  } satisfies Readonly<Record<string, string>>;
}
