/**
 * Contracts that WeFe's services look up in the chain's name service when they start (tianmiantech/WeFe 2.5.0,
 * ContractName.java). We assume that WeFe 3.8 looks up the same contracts.
 */

/** Contracts that the union service looks up. It exits if one is missing. */
const unionServiceContracts = [
  "MemberContract",
  "DataSetContract",
  "DataSetMemberPermissionContract",
  "UnionNodeContract",
  "DataResourceContract",
  "MemberFileInfoContract",
  "ImageDataSetContract",
  "TableDataSetContract",
  "BloomFilterContract",
  "MemberServiceContract",
] as const;

/** Contracts that the manager service looks up. */
const managerServiceContracts = [
  "MemberContract",
  "DataSetContract",
  "DataSetMemberPermissionContract",
  "UnionNodeContract",
  "DataResourceContract",
  "DataSetDefaultTagContract",
  "MemberAuthTypeContract",
  "RealnameAuthAgreementTemplateContract",
  "DataResourceDefaultTagContract",
  "TrustCertsContract",
] as const;

/** All 15 contracts, in deployment order. */
export const unionContracts: readonly string[] = [
  ...new Set<string>([...unionServiceContracts, ...managerServiceContracts]),
];

/** The action that deploys the contracts. Services that look them up start after it. */
export const contractsAction = "wefe-contracts";

/** The registered version, as in the WeFe deployment manual's screenshot of `queryCNS MemberContract`. */
export const contractVersion = "v3.8.0";
