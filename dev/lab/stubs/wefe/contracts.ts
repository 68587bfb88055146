/** Contracts that the union service requires in the name service at startup (WeFe's ContractName.java). */
export const unionContracts = [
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

/** Contracts that the manager service needs. */
export const managerContracts = [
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

/** All 15 WeFe contracts, sorted. */
export const allContracts: readonly string[] = [
  ...new Set<string>([...unionContracts, ...managerContracts]),
].sort();
