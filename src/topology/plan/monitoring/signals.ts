/**
 * Commands tell the exporters about planned work through files on the affected servers, or keys of the namespace's
 * records. This needs no access to Alertmanager, so it also works with the user's own, and while it is down.
 */

/** The longest that planned work silences a service, which is the longest that a backup keeps it stopped. */
export const maintenanceMs = 600_000;

/** The steps of `maintain`, in order. */
export const maintainSteps = [
  "signers",
  "revocations",
  "renewal",
  "backup",
  "prune",
  "rehearsal",
  "expiry",
] as const;

export type MaintainStep = (typeof maintainSteps)[number];

/** `maintain` runs daily, and one missed run needs no person. */
export const maintainMaxAgeMs = 50 * 3_600_000;

/** The prefix of each signal's file or key. */
export const signalPrefix = "monitoring.";

/** The names of the signals. Each holds a time in ms since 1970, or 0. */
export const signalName = {
  /** The start of the latest backup. */
  backup: `${signalPrefix}backup`,
  /** The end of the latest run of `maintain`. */
  maintain: `${signalPrefix}maintain`,
  /** The same, if this step of that run needs a person. */
  attention: (step: MaintainStep) => `${signalPrefix}maintain.${step}`,
  /** Until when a service may be down, while its quorum must keep working. */
  maintenance: (service: string) => `${signalPrefix}maintenance.${service}`,
  /** Until when a service may be down, even if that stops its quorum. */
  outage: (service: string) => `${signalPrefix}outage.${service}`,
  /** Until when a server may be down with its services. It is stored on the server that evaluates the reports. */
  server: (server: string) => `${signalPrefix}server.${server}`,
} as const;

/** Returns the signals that announce work on these services until that time. Maintenance ends an earlier outage. */
export function announcing(work: "maintenance" | "outage", services: readonly string[], until: number) {
  return Object.fromEntries(
    services.flatMap((name) => [
      [signalName.maintenance(name), until],
      [signalName.outage(name), work === "outage" ? until : 0],
    ]),
  );
}

/** Where an exporter's container sees the signals. */
export const signalsDirectory = "/signals";

/** Returns the services whose alerts may fire while this one is down. */
export function affectedBy({
  name,
  belongsTo,
}: {
  readonly name: string;
  readonly belongsTo?: string;
}): string[] {
  return belongsTo === undefined ? [name] : [name, belongsTo];
}
