/** The typical cause of an alarm and the recommended action. */
export interface AlarmText {
  readonly cause: string;
  readonly action: string;
  /** Set if the action's command takes only one service. */
  readonly oneAtATime?: true;
}

/** Alarms by name. Names are stable, because scripts depend on them. */
export type Alarms = Readonly<Record<string, AlarmText>>;

/** Alarms common to all networks. Most follow the Huawei BCS user guide, table 2-9 and section 3.1.1. */
export const commonAlarms = {
  "channel-unavailable": {
    cause: "applications cannot commit: the quorum is lost, or too few nodes are serving to satisfy a policy",
    action:
      "run npx consortium status, and start the services that it names, or ask their owner to. If an update caused this, revert the change and run pulumi up",
  },
  "channel-unknown": {
    cause:
      "nodes that applications need could not be observed; their servers may be down, or they may still be serving",
    action:
      "run npx consortium check, and restore access to these servers. Change no data until their state is known",
  },
  "quorum-lost": {
    cause: "too many members are down, or cannot reach each other; no transaction is committed",
    action:
      "run npx consortium status, and start the members that are down. If their data is lost, follow docs/guides/recovery.md",
  },
  "quorum-unknown": {
    cause:
      "too many members could not be observed; their servers may be down, or the network may still be working",
    action:
      "run npx consortium check, and restore access to these members. Change no data until their state is known",
  },
  "no-fault-tolerance": {
    cause: "the quorum works, but has no spare member, because some are down, out of sync or unreachable",
    action: "run npx consortium status, and repair these members before you restart any other",
  },
  unreachable: {
    cause:
      "the server or cluster API is down or unreachable, or authentication failed; the network may still be working",
    action: "run npx consortium check to find the cause",
  },
  "server-slow": {
    cause:
      "the server accepts connections, but is overloaded or hung, and did not finish the inspection in time",
    action: "check its load and its Docker engine; to wait longer, set CONSORTIUM_TIMEOUT_FACTOR",
  },
  "node-down": {
    cause: "the machine or its container engine is down",
    action: "restore the machine; its services then start automatically",
  },
  "node-restarted": {
    cause: "the machine restarted or lost power in the last 10 minutes",
    action: "if the restart was unexpected, check the machine's system log",
  },
  "node-memory": {
    cause: "memory usage exceeds its threshold; the kernel kills processes when no memory is left",
    action: "check the stack's usage with npx consortium service stats; move other workloads or add memory",
  },
  "node-cpu": {
    cause: "CPU usage has exceeded its threshold for 30 minutes, which delays blocks and health checks",
    action: "check the stack's usage with npx consortium service stats; move other workloads or add CPUs",
  },
  "disk-full": {
    cause:
      "the disk has little space or few inodes left, usually because of ledger growth; services stop when it has none",
    action: "expand the disk; on a cluster, increase cluster.disks.ROLE and run pulumi up",
  },
  "disk-read-only": {
    cause: "the kernel has made a data disk read-only, usually after an I/O error",
    action:
      "read dmesg on the server, repair the disk with fsck, and reboot; if its data is damaged, run npx consortium recover node",
  },
  "disk-failing": {
    cause:
      "the node's disk is frozen, detached, full or broken; the node answers, but cannot commit, so calls to it may hang",
    action:
      "read dmesg on its server, and repair, thaw or reattach the disk. A restart does not help. Restart no other member meanwhile",
  },
  "not-isolated": {
    cause:
      "Docker's firewall rules are missing or bypassed, so the isolation in SECURITY.md does not hold on this server",
    action: "run npx consortium check, which names the setting",
  },
  scheduling: {
    cause: "no node meets the pod's resource, anti-affinity and volume requirements",
    action:
      "uncordon or add a node; a pod with a local volume can run only on the node that holds the volume",
  },
  "image-pull": {
    cause:
      "the node cannot pull the image: wrong reference or credentials, unreachable registry, or an archive that was not imported",
    action: "fix the cause, or restore the previous image in the stack file and run pulumi up",
  },
  "create-failed": {
    cause:
      "the container was removed or cannot be created: a volume or file is missing, or a quota or policy blocks it",
    action:
      "fix the reported cause, then run pulumi up --refresh, which recreates the container or prints the recovery command for a lost volume",
  },
  "volume-emptied": {
    cause:
      "the service's data is lost; starting the service with an empty volume and its existing identity can harm the quorum",
    action: "run npx consortium recover node SERVICE",
    oneAtATime: true,
  },
  "claim-terminating": {
    cause:
      "the service's PersistentVolumeClaim was deleted; Kubernetes releases the volume as soon as the pod terminates",
    action:
      "do not delete the pod or drain its node; run the commands printed with this alarm, which retain the volume and bind it again",
  },
  "ledger-fork": {
    cause:
      "nodes were started from stale data and have conflicting blocks, or peers have validated a transaction differently; this does not resolve automatically",
    action: "stop the applications, delete no data, and follow docs/recovery/fork.md",
  },
  "start-failed": {
    cause:
      "the container is in a crash loop: wrong settings or version, corrupt data, or insufficient memory",
    action:
      "run npx consortium logs SERVICE; if a change caused the crash, revert the change and run pulumi up",
  },
  stopped: {
    cause: "an operator or an interrupted command has stopped the container",
    action: "run npx consortium service start SERVICE",
  },
  restarted: {
    cause: "the container exited and was restarted in the last 10 minutes",
    action:
      "if the restarts continue, run npx consortium service stats and compare the container's memory usage with its limit",
  },
  unhealthy: {
    cause: "the service is down, starting, overloaded, or missing a dependency",
    action:
      "run npx consortium logs SERVICE; if the service hangs, run npx consortium service restart SERVICE",
  },
  replaying: {
    cause:
      "the node is rebuilding its databases from its own blocks, and serves no client until it has finished",
    action: "wait while the figures rise; see docs/guides/scale.md for the time that it takes",
  },
  "backup-missing": {
    cause: "the stack is outside the trial tier, and has no consortium:backup",
    action: "follow docs/guides/backup.md, or write `consortium:backup: none` to run without backups",
  },
  "backup-overdue": {
    cause:
      "the scheduled backup failed or did not run, or none was created since the set-up, a restore, or a change of keys or revocations",
    action: "run npx consortium backup create, and check the schedule",
  },
  "maintain-failed": {
    cause: "a step of the latest scheduled run has failed, or has found something that needs a person",
    action: "run npx consortium maintain, and follow what it prints",
  },
  "maintain-overdue": {
    cause: "nothing runs npx consortium maintain every day, so the certificates will expire",
    action: "follow docs/guides/schedule.md, or read the log of the scheduled job",
  },
  "certificate-expiry": {
    cause: "a certificate expires soon, or has expired; nodes and clients then refuse the connection",
    action: "run npx consortium maintain. If that does not renew it, follow docs/guides/certificates.md",
  },
  "export-expiry": {
    cause:
      "the certificate that was last exported for an application expires soon, or has expired; the application then cannot connect",
    action:
      "export the renewed one with the command in the message, and give it to the application. If no application uses the identity, revoke it",
  },
  "certificate-rejected": {
    cause:
      "the node runs with a certificate that is revoked, or that is expired or not yet valid by its server's clock",
    action:
      "if the server's clock is wrong, correct it. Otherwise run pulumi up, which replaces this node first, or names the command that does",
  },
  "revocation-not-in-force": {
    cause:
      "a revoked key is accepted: its revocation is not published yet, or the ledger has returned to older data",
    action: "run npx consortium certs publish, and then pulumi up",
  },
  "trust-returned": {
    cause:
      "the network has a CA or a member that the stack has removed, or lacks one; usually it has returned to older data",
    action: "run npx consortium status, and then the command that it names",
  },
  "ledger-behind": {
    cause: "the node is catching up, or is not receiving blocks",
    action:
      "check the status again; if the node's block height does not increase, run npx consortium check, and if that passes, npx consortium service restart SERVICE",
  },
  "monitoring-down": {
    cause:
      "the exporter on the monitoring server is down, Prometheus cannot reach it, or the network is hibernated; no other alert can fire",
    action: "run npx consortium status 'role:exporter', and check the target's error in Prometheus",
  },
  "notification-failed": {
    cause: "Alertmanager's last notification to this receiver failed, so alerts may reach nobody",
    action:
      "fix the receiver, monitoring.alertmanagerConfig or monitoring.caFile; then run npx consortium monitoring test",
  },
  watchdog: {
    cause: "this alert always fires, to show that alerting works",
    action: "route it to a service that notifies you when it stops arriving",
  },
  "outside-address": {
    cause:
      "the external address is missing, points to a different service, or is unreachable from this machine",
    action:
      "check cluster.outside and run pulumi up --refresh; then run npx consortium sdk and give the new files to the applications",
  },
} as const satisfies Alarms;

/** The name of a common alarm. */
export type CommonAlarm = keyof typeof commonAlarms;

/** Returns an alarm's action with its services and stack in the commands. */
export function actionFor(
  { action, oneAtATime }: Omit<AlarmText, "cause">,
  services: readonly string[],
  stack: string,
): string {
  if (services.length === 0) return action;
  const named = oneAtATime ? services.slice(0, 1) : services;
  return action.replace(
    /(\S*)SERVICE/g,
    (_, prefix: string) => `${named.map((name) => prefix + name).join(" ")} --stack ${stack}`,
  );
}
