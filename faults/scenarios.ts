import { randomisedScenarios } from "./random/run.js";
import type { Scenario } from "./scenario.js";
import { bftChanged } from "./trials/bft.js";
import { raftChanged } from "./trials/changed.js";
import { raftChangesInterrupted } from "./trials/changes-interrupted.js";
import { channelChangedManually } from "./trials/channel-updates.js";
import { containerRemoved, raftContainerRemoved } from "./trials/container-removed.js";
import { couchdbChanged } from "./trials/couchdb.js";
import { daemonDefaults } from "./trials/daemon-defaults.js";
import { diskFull } from "./trials/disk-full.js";
import { brokerDisksLost, raftDisksLost, raftMachineLost } from "./trials/disk-lost.js";
import {
  bftExpired,
  expiredInHibernation,
  expiredWithLostDisk,
  kafkaExpired,
  podsExpired,
  raftExpired,
} from "./trials/expired.js";
import { hostDown } from "./trials/host-down.js";
import { hostLostInFirstUp } from "./trials/host-lost-in-first-up.js";
import {
  hostPartitioned,
  hostsPowerCut,
  hostsRestarted,
  raftHostPartitioned,
  raftHostsPowerCut,
} from "./trials/hosts.js";
import { killFirstUp } from "./trials/kill-first-up.js";
import { alarmsRaised } from "./trials/kubernetes/alarms.js";
import { clusterChanged, imagesChanged, kafkaInPods, podsRolled } from "./trials/kubernetes/changed.js";
import { nodeLost, podsDeleted, volumesLost } from "./trials/kubernetes/lost.js";
import { podQuorumLost, podsProtected } from "./trials/kubernetes/protected.js";
import { kafkaMigrated } from "./trials/migrated.js";
import { persistence } from "./trials/persistence.js";
import { peerRemoved, quorumCheck } from "./trials/quorum-check.js";
import { raftQuorumLost, raftRestored } from "./trials/quorum-lost.js";
import { clockSkew, wrongHostKey } from "./trials/refused.js";
import { revertScenarios } from "./trials/reverted.js";
import { kafkaRevoked, revoked } from "./trials/revoked.js";
import {
  brokersRolled,
  orderersRolled,
  raftOrderersRolled,
  restartedByCommand,
} from "./trials/rolling-updates.js";
import { stateScenarios } from "./trials/state-safety.js";
import { stockSshd } from "./trials/stock-sshd.js";

/** All scenarios in execution order. The first ones leave the network that the later ones need. */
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
  raftHostsPowerCut,
  raftContainerRemoved,
  daemonDefaults,
  raftOrderersRolled,
  quorumCheck,
  peerRemoved,
  raftDisksLost,
  raftMachineLost,
  raftChanged,
  raftChangesInterrupted,
  ...randomisedScenarios,
  channelChangedManually,
  raftQuorumLost,
  raftRestored,
  couchdbChanged,
  persistence,
  expiredInHibernation,
  expiredWithLostDisk,
  raftExpired,
  revoked,
  bftExpired,
  bftChanged,
  kafkaExpired,
  kafkaRevoked,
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
  ...stateScenarios,
];
