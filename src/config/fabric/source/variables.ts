/**
 * The variables from which chaincode servers take their settings. Fabric defines only some, so programs use the names of
 * the tutorial or the Kubernetes operator that they were written for. Changing them replaces every chaincode container.
 *
 * Source: Fabric docs, cc_basic.md; fabric-chaincode-java, ChaincodeBase.java; bevel-operator-fabric, controllers/chaincode;
 * the samples of fabric-private-chaincode; anoideaopen/foundation, core/cc_core.go.
 */
export const serverVariables = {
  id: ["CHAINCODE_ID", "CORE_CHAINCODE_ID_NAME", "CORE_CHAINCODE_ID", "CHAINCODE_CCID", "CHAINCODE_PKG_ID"],
  address: ["CHAINCODE_SERVER_ADDRESS", "CORE_CHAINCODE_ADDRESS", "CHAINCODE_ADDRESS"],
  port: ["CHAINCODE_SERVER_PORT"],
} as const;

/** The values that select a server without TLS. */
export const modeVariables = {
  CHAINCODE_EXEC_MODE: "server",
  CHAINCODE_TLS_DISABLED: "true",
  CORE_PEER_TLS_ENABLED: "false",
} as const;

/** The names of all these variables. */
export const variableNames: readonly string[] = [
  ...Object.values(serverVariables).flat(),
  ...Object.keys(modeVariables),
];
