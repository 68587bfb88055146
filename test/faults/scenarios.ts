import { fiscoMoveFailed } from "./fisco/move-failed.js";
import { fiscoNodeKilled } from "./fisco/node-killed.js";
import { fiscoPartners } from "./fisco/partners.js";
import { fiscoRotated } from "./fisco/rotated.js";
import { fiscoServerLost } from "./fisco/server-lost.js";
import { fiscoSm } from "./fisco/sm.js";
import { fiscoUpgraded } from "./fisco/upgraded.js";
import { fisco2Scenarios } from "./fisco/version2.js";
import { dishonestPartner } from "./partners/dishonest.js";
import { foreignNetwork } from "./partners/foreign-network.js";
import { partnersRestored } from "./partners/restored.js";
import { rotationWithPartner } from "./partners/rotation.js";
import { threeOwners } from "./partners/three-owners.js";
import { randomFabric } from "./random/fabric.js";
import { randomFisco } from "./random/fisco.js";
import { overlapScenarios } from "./random/overlap-scenarios.js";
import { randomPartners } from "./random/partners.js";
import type { Scenario } from "./scenario.js";
import { addressChanged } from "./scenarios/addresses.js";
import { adviceFollowed } from "./scenarios/advice.js";
import { backupScenarios } from "./scenarios/backup.js";
import { badDay, diskLostInRotation } from "./scenarios/bad-day.js";
import { bftChanged } from "./scenarios/bft.js";
import { chaincodeRedefined, sourceBroken } from "./scenarios/chaincode-source.js";
import { raftChanged } from "./scenarios/changed.js";
import { couchdbChanged } from "./scenarios/couchdb.js";
import { blockDamaged, privateDataDamaged, privateDataRestored } from "./scenarios/damaged-data.js";
import { dashboardScenarios } from "./scenarios/dashboard.js";
import { collectionUpgraded, kafkaUpgraded } from "./scenarios/defaults-upgraded.js";
import { diskFull } from "./scenarios/disk-full.js";
import { brokerDisksLost, raftOrdererMoved, serverReplaced } from "./scenarios/disk-lost.js";
import { localRepairs, releaseFailed } from "./scenarios/drills.js";
import { expiredWithLostDisk, kafkaExpired, podsExpired } from "./scenarios/expired.js";
import { fabricCaChanged, fabricCaInPod, fabricCaRestored } from "./scenarios/fabric-ca.js";
import { killFirstUp, setUpKilled } from "./scenarios/kill-first-up.js";
import { alarmsRaised } from "./scenarios/kubernetes/alarms.js";
import { imagesChanged, kafkaInPods } from "./scenarios/kubernetes/changed.js";
import { drainScenarios } from "./scenarios/kubernetes/drained.js";
import { nodeLost } from "./scenarios/kubernetes/lost.js";
import { podQuorumLost, podsProtected } from "./scenarios/kubernetes/protected.js";
import { kafkaPodsRehearsed, podsRehearsed } from "./scenarios/kubernetes/rehearsed.js";
import { longLedger } from "./scenarios/long-ledger.js";
import { compressedYear, kubernetesMaintained } from "./scenarios/maintained.js";
import { kafkaMigrated } from "./scenarios/migrated.js";
import { monitoringScenarios } from "./scenarios/monitoring.js";
import { kubernetesMonitored } from "./scenarios/monitoring-kubernetes.js";
import { networkDiffers } from "./scenarios/network-differs.js";
import { ledgersReturned, peerReturned, restoreRevoked } from "./scenarios/older-ledgers.js";
import { onlyCopyLost } from "./scenarios/only-copy-lost.js";
import { ownKeys } from "./scenarios/own-keys.js";
import { ownRoot } from "./scenarios/own-root.js";
import { patched, patchPruned } from "./scenarios/patched.js";
import { persistence } from "./scenarios/persistence.js";
import { revocationPublished } from "./scenarios/published.js";
import { peerRemoved, quorumCheck } from "./scenarios/quorum-check.js";
import { additionUnfinished, raftQuorumLost, raftRestored } from "./scenarios/quorum-lost.js";
import { backupRehearsed, resticPruned, wefeRehearsed } from "./scenarios/rehearsal.js";
import { rekeyInterrupted } from "./scenarios/rekey-interrupted.js";
import { releaseUpgraded } from "./scenarios/release-upgraded.js";
import { renewalDisturbed } from "./scenarios/renewal-disturbed.js";
import { partnerReplays, peerReplays, podReplays } from "./scenarios/replay.js";
import { additionsReverted } from "./scenarios/reverted.js";
import { kafkaRevoked, revoked, revokedDespiteCollections } from "./scenarios/revoked.js";
import { podsRotated, rotated } from "./scenarios/rotated.js";
import { signer } from "./scenarios/signer.js";
import {
  chaincodeHung,
  ordererHung,
  peersApart,
  silentFaults,
  silentMonitored,
} from "./scenarios/silent-faults.js";
import { stateScenarios } from "./scenarios/state-safety.js";
import { totalLoss } from "./scenarios/total-loss.js";
import { fabricUpgraded, podsUpgraded } from "./scenarios/upgraded.js";
import { wefeBackup } from "./scenarios/wefe-backup.js";
import { wefeChanged } from "./scenarios/wefe-changed.js";
import { wefePartners } from "./scenarios/wefe-partners.js";

/** All scenarios in execution order. */
export const scenarios: readonly Scenario[] = [
  killFirstUp,
  setUpKilled,
  diskFull,
  brokerDisksLost,
  quorumCheck,
  peerRemoved,
  raftOrdererMoved,
  serverReplaced,
  onlyCopyLost,
  raftChanged,
  addressChanged,
  ...randomFabric,
  raftQuorumLost,
  additionUnfinished,
  raftRestored,
  diskLostInRotation,
  badDay,
  silentFaults,
  peersApart,
  chaincodeHung,
  ordererHung,
  adviceFollowed,
  ...dashboardScenarios,
  blockDamaged,
  privateDataDamaged,
  privateDataRestored,
  localRepairs,
  releaseFailed,
  networkDiffers,
  ledgersReturned,
  peerReturned,
  peerReplays,
  podReplays,
  partnerReplays,
  backupRehearsed,
  resticPruned,
  restoreRevoked,
  longLedger,
  totalLoss,
  couchdbChanged,
  persistence,
  expiredWithLostDisk,
  compressedYear,
  revoked,
  revokedDespiteCollections,
  revocationPublished,
  rotated,
  ownRoot,
  signer,
  fabricCaRestored,
  fabricCaChanged,
  fabricCaInPod,
  renewalDisturbed,
  bftChanged,
  fabricUpgraded,
  releaseUpgraded,
  collectionUpgraded,
  kafkaUpgraded,
  kafkaExpired,
  kafkaRevoked,
  kafkaMigrated,
  podsExpired,
  kubernetesMaintained,
  nodeLost,
  ...drainScenarios,
  podsProtected,
  podQuorumLost,
  imagesChanged,
  podsUpgraded,
  podsRotated,
  alarmsRaised,
  kafkaInPods,
  podsRehearsed,
  kafkaPodsRehearsed,
  additionsReverted,
  chaincodeRedefined,
  sourceBroken,
  ownKeys,
  ...stateScenarios,
  fiscoNodeKilled,
  fiscoMoveFailed,
  fiscoUpgraded,
  fiscoRotated,
  fiscoSm,
  fiscoPartners,
  randomFisco,
  fiscoServerLost,
  ...fisco2Scenarios,
  foreignNetwork,
  partnersRestored,
  dishonestPartner,
  rotationWithPartner,
  randomPartners,
  threeOwners,
  rekeyInterrupted,
  ...overlapScenarios,
  ...backupScenarios,
  wefeBackup,
  wefeRehearsed,
  wefeChanged,
  wefePartners,
  ...monitoringScenarios,
  silentMonitored,
  patched,
  patchPruned,
  kubernetesMonitored,
];
