/** A kind of trouble, with what usually causes it and what to do. */
export interface AlarmText {
  readonly cause: string;
  readonly action: string;
}

/** Alarms by their names. A name never changes: scripts look for it. */
export type Alarms = Readonly<Record<string, AlarmText>>;

/** The alarms of every network. Most are those of the BCS guide, table 2-9 and chapter 3.1.1. */
export const commonAlarms = {
  unreachable: {
    cause:
      "the server or the cluster's API is down, or the way to it, or the login; the network may still work",
    action: "./consortium check says which",
  },
  "node-down": {
    cause: "the machine or its container engine is down",
    action: "bring it back; its services start by themselves",
  },
  "node-restarted": {
    cause: "the machine was restarted or lost its power in the last 10 minutes",
    action: "if nobody meant that, read its system log",
  },
  "node-memory": {
    cause: "over 80 % of the machine's memory is in use; over 90 % the kernel may soon kill programs",
    action: "./consortium stats shows our share; move other programs away, or add memory",
  },
  "disk-full": {
    cause: "ledgers only grow, and a node stops when its disk is full",
    action: "grow the disk; on a cluster raise cluster.disks.ROLE and run pulumi up",
  },
  scheduling: {
    cause: "no node has room for the pod, is free of its quorum, and reaches its volume",
    action: "uncordon or add a node; a local volume needs its own node",
  },
  "image-pull": {
    cause:
      "the node cannot get the image: wrong reference or login, no way to the registry, or an archive that was not imported",
    action: "mend that, or put the former image back into the stack file and run pulumi up",
  },
  "create-failed": {
    cause:
      "the container was removed or cannot be made: a volume or file is missing, or a quota or policy forbids it",
    action:
      "fix the reported cause, then run pulumi up --refresh: it recreates the container, or prints the recovery command for a lost volume",
  },
  "volume-emptied": {
    cause: "its data is gone, and an empty member under an old name can harm the others",
    action: "./consortium replace SERVICE",
  },
  "claim-terminating": {
    cause: "its PersistentVolumeClaim was deleted; Kubernetes releases the volume as soon as the pod ends",
    action:
      "do not delete the pod or drain its node; run the commands in the finding, which retain the volume and bind it again",
  },
  "ledger-fork": {
    cause: "nodes were started from old data, so they disagree on blocks; this does not heal by itself",
    action: "stop the applications, delete no data, and follow docs/guides/recover-quorum.md",
  },
  "start-failed": {
    cause: "the program ends again and again: wrong settings or version, damaged data, or too little memory",
    action: "./consortium logs SERVICE; after a change, take that back and run pulumi up",
  },
  stopped: { cause: "somebody has stopped it", action: "./consortium start SERVICE" },
  restarted: {
    cause: "the program ended in the last 10 minutes and was started again",
    action: "if it happens again, compare its memory with its limit: ./consortium stats",
  },
  unhealthy: {
    cause: "it does not serve: it is still starting, overloaded, or lacks a service that it needs",
    action: "./consortium logs SERVICE; if it hangs, ./consortium restart SERVICE",
  },
  "outside-address": {
    cause: "the address for applications is gone or leads elsewhere, or only this machine has no way to it",
    action: "pulumi up --refresh, with the right cluster.outside; then hand out ./consortium sdk again",
  },
} as const satisfies Alarms;

/** Name of one of them. */
export type CommonAlarm = keyof typeof commonAlarms;
