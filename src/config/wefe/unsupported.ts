import type { UnsupportedFeature } from "../errors/unsupported.js";

/** Features of WeFe that a stack cannot have. */
export const wefeUnsupported: readonly UnsupportedFeature[] = [
  {
    feature: "Huawei BCS as the union's chain",
    paths: ["wefe.chain"],
    value: /^"(huawei|bcs)"$/i,
    remedy:
      "remove the key to use FISCO BCOS. Applying the vendor's wefe-blockchain-huawei.zip to the package and setting `union.existing.fisco` has not been tested",
  },
  {
    feature: "a public address for a member",
    paths: ["wefe.members.*.publicAddress|gatewayUri"],
    remedy: "remove the key; set the member's gateway address in its board after deployment",
  },
];
