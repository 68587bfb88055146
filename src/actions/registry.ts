import type { Action, Actions } from "./action.js";
import { networkActions } from "./networks.js";

/** All actions. States store the names of those that are resource types or Commands. */
export const actions = {
  "gate:Ready": async () => (await import("./gates/ready.js")).ready,
  "gate:InSync": async () => (await import("./gates/in-sync.js")).inSync,
  "gate:Healthy": async () => (await import("./gates/bootstrap.js")).bootstrapGate,
  "health-check": async () => (await import("./gates/bootstrap.js")).healthyGate,
  "request-deletion": async () => (await import("./gates/deletion.js")).requestDeletion,
  "rekey-check": async () => (await import("./gates/quorum-check.js")).rekeyCheck,
  "quorum-check": async () => (await import("./gates/quorum-check.js")).quorumCheck,
  "nodes-in-use": async () => (await import("./gates/nodes-in-use.js")).nodesInUse,
  "channel-order": async () => (await import("./gates/availability.js")).channelOrder,
  "availability-check": async () => (await import("./gates/quorum-check.js")).availabilityCheck,
  "create-directories": async () => (await import("./data-directory.js")).createDirectories,
  "move-volumes": async () => (await import("./data-directory.js")).moveVolumes,
  "stop-member": async () => (await import("./gates/stop-member.js")).stopMember,
  "quorum:Restart": async () => (await import("./gates/restart-members.js")).restartMembers,
  "engine-preflight": async () => (await import("./preflight/action.js")).enginePreflight,
  "gate:Preflight": async () => (await import("./preflight/action.js")).preflight,
  "server:HostsFile": async () => (await import("./server/hosts.js")).writeHosts,
  "server:Machine": async () => (await import("./server/machine.js")).firstBoot,
  "machine-may-restart": async () => (await import("./server/machine.js")).machineMayRestart,
  "machine-recovered": async () => (await import("./server/machine.js")).machineRecovered,
  "prepare-server": async () => (await import("./server/prepare.js")).prepareServer,
  "release-server": async () => (await import("./server/prepare.js")).releaseServer,
  "record-override": async () => (await import("./records/audit.js")).recordOverride,
  "record-update": async () => (await import("./records/audit.js")).recordUpdate,
  "check-clock": async () => (await import("./clock.js")).checkClock,
  "check-lease": async () => (await import("./records/lease.js")).checkLease,
  "check-revision": async () => (await import("./revision.js")).checkRevision,
  "index:Revision": async () => (await import("./revision.js")).nextRevision,
  "index:PublishedRevision": async () => (await import("./revision.js")).publishRevision,
  "images:Build": async () => (await import("./images/build.js")).buildImage,
  "images:Load": async () => (await import("./images/load.js")).loadImage,
  "pull-image": async () => (await import("./images/pull.js")).pullImage,
  "images:Push": async () => (await import("./images/push.js")).pushImages,
  "gate:Registry": async () => (await import("./images/registry-ready.js")).registryReady,
  "gate:Service": async () => (await import("./gates/service-ready.js")).serviceReady,
  "data-loss-check": async () => (await import("./gates/data-loss.js")).dataLossCheck,
  "mark-lost-volumes": async () => (await import("./gates/data-loss.js")).markLostVolumes,
  "empty-start-check": async () => (await import("./gates/empty-start.js")).emptyStartCheck,
  "gate:ResticImage": async () => (await import("./backup.js")).checkResticImage,
  "announce-work": async () => (await import("./monitoring.js")).announceWork,
  "gate:AlertmanagerConfig": async () => (await import("./monitoring.js")).checkAlertmanager,
  "gate:ClusterPreflight": async () => (await import("./kubernetes/preflight/run.js")).clusterPreflight,
  "claim-namespace": async () => (await import("./kubernetes/namespace.js")).claimNamespace,
  "label-records": async () => (await import("./kubernetes/namespace.js")).labelRecords,
  "leave-namespace": async () => (await import("./kubernetes/namespace.js")).leaveNamespace,
  "kubernetes:PodRevision": async () => (await import("./kubernetes/replace-pod.js")).replacePod,
  ...networkActions,
  "partner-check": async () => (await import("./partners.js")).partnerCheck,
  "untracked-containers": async () => (await import("./teardown/untracked.js")).untrackedContainers,
  "data-check": async () => (await import("./teardown/data-check.js")).dataCheck,
  "destroy-check": async () => (await import("./teardown/data-check.js")).destroyCheck,
  teardown: async () => (await import("./teardown/teardown.js")).teardown,
} satisfies Actions;

export type ActionName = keyof typeof actions;

/** The actions that are resource types. */
export type ResourceType = Extract<ActionName, `${string}:${string}`>;

type Run<Name extends ActionName> = Awaited<ReturnType<(typeof actions)[Name]>>["run"];
export type SpecOf<Name extends ActionName> = Parameters<Run<Name>>[0];
export type SecretsOf<Name extends ActionName> = Parameters<Run<Name>>[1];
export type ResultOf<Name extends ActionName> = Awaited<ReturnType<Run<Name>>>;

/** @throws Error if there is no such action */
export async function loadAction(name: string): Promise<Action<unknown, unknown>> {
  if (!Object.hasOwn(actions, name))
    throw new Error(
      `this version of consortium has no action "${name}". Install the version that last updated the stack`,
    );
  return actions[name as ActionName]();
}
