import { fiscoMembership, fiscoMoveFailed } from "./fisco/membership.js";
import { fiscoNodeKilled, fiscoSealersRestarted } from "./fisco/node-killed.js";
import { fiscoPartners } from "./fisco/partners.js";
import { fiscoRotated } from "./fisco/rotated.js";
import { fiscoServerLost } from "./fisco/server-lost.js";
import { fiscoUpgraded } from "./fisco/upgraded.js";
import { fisco2Scenarios } from "./fisco/version2.js";
import { dishonestPartner } from "./partners/dishonest.js";
import { foreignNetwork } from "./partners/foreign-network.js";
import { partnersRestored } from "./partners/restored.js";
import { rotationWithPartner } from "./partners/rotation.js";
import { threeOwners } from "./partners/three-owners.js";
import { randomFabric } from "./random/fabric.js";
import { randomFisco, randomFiscoLifecycle } from "./random/fisco.js";
import { overlapScenarios } from "./random/overlap-scenarios.js";
import { randomPartners } from "./random/partners.js";
import type { Scenario } from "./scenario.js";
import { addressChanged, behindNat } from "./scenarios/addresses.js";
import { backupScenarios } from "./scenarios/backup.js";
import { badDay, diskLostInRotation, refusedInTime } from "./scenarios/bad-day.js";
import { bftChanged } from "./scenarios/bft.js";
import { sourceScenarios } from "./scenarios/chaincode-source.js";
import { raftChanged } from "./scenarios/changed.js";
import { raftChangesInterrupted } from "./scenarios/changes-interrupted.js";
import { channelChangedManually } from "./scenarios/channel-updates.js";
import { containerRemoved, raftContainerRemoved } from "./scenarios/container-removed.js";
import { couchdbChanged } from "./scenarios/couchdb.js";
import { daemonDefaults } from "./scenarios/daemon-defaults.js";
import { diskFull } from "./scenarios/disk-full.js";
import { brokerDisksLost, raftDisksLost, raftMachineLost, raftOrdererMoved } from "./scenarios/disk-lost.js";
import {
  bftExpired,
  expiredInHibernation,
  expiredWithLostDisk,
  kafkaExpired,
  podsExpired,
  raftExpired,
} from "./scenarios/expired.js";
import { hostDown } from "./scenarios/host-down.js";
import { hostLostInFirstUp } from "./scenarios/host-lost-in-first-up.js";
import {
  fiscoHostsPowerCut,
  hostPartitioned,
  hostsPowerCut,
  hostsRestarted,
  raftHostPartitioned,
  raftHostsPowerCut,
  raftPacketsDropped,
} from "./scenarios/hosts.js";
import { killFirstUp } from "./scenarios/kill-first-up.js";
import { alarmsRaised } from "./scenarios/kubernetes/alarms.js";
import { clusterChanged, imagesChanged, kafkaInPods, podsRolled } from "./scenarios/kubernetes/changed.js";
import { nodeLost, podsDeleted, volumesLost } from "./scenarios/kubernetes/lost.js";
import { podQuorumLost, podsProtected } from "./scenarios/kubernetes/protected.js";
import { longLedger } from "./scenarios/long-ledger.js";
import { kafkaMigrated } from "./scenarios/migrated.js";
import { monitoringScenarios } from "./scenarios/monitoring.js";
import { kubernetesMonitored } from "./scenarios/monitoring-kubernetes.js";
import { ownKeys } from "./scenarios/own-keys.js";
import { ownRoot } from "./scenarios/own-root.js";
import { persistence } from "./scenarios/persistence.js";
import { peerRemoved, quorumCheck } from "./scenarios/quorum-check.js";
import { raftQuorumLost, raftRestored } from "./scenarios/quorum-lost.js";
import { clockSkew, wrongHostKey } from "./scenarios/refused.js";
import { revertScenarios } from "./scenarios/reverted.js";
import { kafkaRevoked, revoked } from "./scenarios/revoked.js";
import {
  brokersRolled,
  orderersRolled,
  raftOrderersRolled,
  restartedByCommand,
} from "./scenarios/rolling-updates.js";
import { kafkaRotated, rotated } from "./scenarios/rotated.js";
import { signer } from "./scenarios/signer.js";
import { stateScenarios } from "./scenarios/state-safety.js";
import { stockSshd } from "./scenarios/stock-sshd.js";
import { totalLoss } from "./scenarios/total-loss.js";
import { wefeBackup } from "./scenarios/wefe-backup.js";
import { wefePartners } from "./scenarios/wefe-partners.js";

/** All scenarios in execution order. Later scenarios reuse the network that earlier ones deployed. */
export const scenarios: readonly Scenario[] = [
  killFirstUp,
  hostLostInFirstUp,
  wrongHostKey,
  clockSkew,
  hostDown,
  hostPartitioned,
  hostsRestarted,
  hostsPowerCut,
  diskFull,
  containerRemoved,
  brokerDisksLost,
  raftHostPartitioned,
  raftPacketsDropped,
  raftHostsPowerCut,
  raftContainerRemoved,
  daemonDefaults,
  raftOrderersRolled,
  quorumCheck,
  peerRemoved,
  raftDisksLost,
  raftMachineLost,
  raftOrdererMoved,
  raftChanged,
  raftChangesInterrupted,
  addressChanged,
  behindNat,
  ...randomFabric,
  channelChangedManually,
  raftQuorumLost,
  raftRestored,
  diskLostInRotation,
  badDay,
  refusedInTime,
  longLedger,
  totalLoss,
  couchdbChanged,
  persistence,
  expiredInHibernation,
  expiredWithLostDisk,
  raftExpired,
  revoked,
  rotated,
  ownRoot,
  signer,
  bftExpired,
  bftChanged,
  kafkaExpired,
  kafkaRevoked,
  kafkaRotated,
  kafkaMigrated,
  stockSshd,
  brokersRolled,
  orderersRolled,
  restartedByCommand,
  podsExpired,
  podsDeleted,
  nodeLost,
  volumesLost,
  podsProtected,
  podQuorumLost,
  podsRolled,
  clusterChanged,
  imagesChanged,
  alarmsRaised,
  kafkaInPods,
  ...revertScenarios,
  ...sourceScenarios,
  ownKeys,
  ...stateScenarios,
  fiscoNodeKilled,
  fiscoSealersRestarted,
  fiscoHostsPowerCut,
  fiscoMembership,
  fiscoMoveFailed,
  fiscoUpgraded,
  fiscoRotated,
  fiscoPartners,
  randomFisco,
  randomFiscoLifecycle,
  fiscoServerLost,
  ...fisco2Scenarios,
  foreignNetwork,
  partnersRestored,
  dishonestPartner,
  rotationWithPartner,
  randomPartners,
  threeOwners,
  ...overlapScenarios,
  ...backupScenarios,
  wefeBackup,
  wefePartners,
  ...monitoringScenarios,
  kubernetesMonitored,
];
