import type { Neighbour } from "../../health/availability/paths.js";
import type { Exportable } from "../../health/exports.js";
import type { MemberProbeResult, Quorum } from "../../health/quorum/rules.js";
import type { Channel } from "../model/channel.js";
import type { ReadyCheck } from "../model/service.js";
import type { ObservedTrust, TrustByLedger } from "./trust.js";
import type { ValidationCounters } from "./validations.js";

/** The monitoring part of a plan. */
export interface PlannedMonitoring {
  /** The endpoints that Prometheus scrapes. */
  readonly targets: readonly ScrapeTarget[];
  readonly runbookUrl: string;
  /** The labels of the PodMonitor and the PrometheusRule. */
  readonly labels: Readonly<Record<string, string>>;
}

/** One path of an exporter. */
export interface ScrapeTarget {
  /** The exporter's server or pod. */
  readonly server: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** The labels that Prometheus adds to each sample. */
  readonly labels: Readonly<Record<string, string>>;
}

/** The PEM files of a TLS client or server, as material names or as paths. */
export type TlsFiles = Readonly<Record<"ca" | "certificate" | "key", string>>;

/** The configuration file of one exporter. It has no secrets. */
export interface ExporterConfig {
  readonly server: string;
  readonly listen: { readonly host: string; readonly port: number };
  /** On a cluster, where it answers the members' startup probes. */
  readonly readiness?: { readonly host: string; readonly port: number };
  readonly tls: TlsFiles;
  /** The directory of the files that commands write for monitoring. */
  readonly signals: string;
  readonly services: readonly ProbedService[];
  /** For each data disk, by its name, a writable mount point in the container whose source is on that disk. */
  readonly disks?: Readonly<Record<string, string>>;
  /** Set in the one exporter that evaluates the whole network. */
  readonly network?: MonitoredNetwork;
}

/** A service that an exporter can reach. */
export interface ProbedService {
  readonly name: string;
  /** The service is up if these pass. A quorum member must also take part in its quorum. */
  readonly checks: readonly ReadyCheck[];
  /** Until `checks` first pass, the service is also up if this passes, because it may wait for a manual step. */
  readonly whileWaiting?: ReadyCheck;
  readonly member?: {
    readonly kind: string;
    readonly id?: number;
    readonly address: string;
    readonly port: number;
    readonly authority?: string;
    readonly operations?: { readonly host: string; readonly port: number };
    readonly client?: TlsFiles;
    /** The path of a JSON file with a signed request for each ledger, in base64. */
    readonly trustRequests?: string;
    /** The names of the {@link ExporterConfig.disks} with its volumes. */
    readonly disks?: readonly string[];
  };
  /** The `address:port` of which the service must reach one, by channel. On a cluster, the exporter's paths are not its own. */
  readonly upstream?: Readonly<Record<string, readonly string[]>>;
  /** The nodes that the service forwards proposals to, with their addresses. Absent on a cluster too. */
  readonly neighbours?: readonly Neighbour[];
  /** Set if the service's operations port requires a client certificate. The files are paths. */
  readonly operationsTls?: Omit<TlsFiles, "ca"> & { readonly port: number };
  /** The endpoint that the exporter serves as `/metrics/NAME`. */
  readonly metrics?: { readonly host: string; readonly port: number; readonly path: string };
}

/** What the evaluating exporter knows about the network. */
export interface MonitoredNetwork {
  readonly exporters: readonly {
    readonly server: string;
    readonly host: string;
    readonly port: number;
    /** The labels of each service that it probes. */
    readonly services: readonly ServiceLabels[];
  }[];
  /** The client certificate for the other exporters. */
  readonly client?: TlsFiles;
  readonly quorums: readonly (Quorum & { readonly name: string; readonly kind: string })[];
  readonly channels: readonly Channel[];
  /** The path of a JSON file with a {@link MonitoredCertificate} for each certificate. */
  readonly certificates: string;
  /** The path of a JSON file with the `EnforcedTrust` of each ledger. */
  readonly trust: string;
}

export type ServiceLabels = Readonly<Record<"service" | "role" | "server" | "organization", string>>;

/** A certificate with its expiry and the time from which `status` warns, in ms since 1970. */
export interface MonitoredCertificate {
  readonly name: string;
  readonly expiresMs: number;
  readonly warnsMs: number;
  /** Set if a command can export it. */
  readonly exportable?: Exportable | undefined;
}

/** What an exporter reports about its own server. It is untrusted input for the evaluating exporter. */
export interface ExporterReport {
  readonly services: Readonly<
    Record<
      string,
      {
        readonly passes: boolean;
        readonly member?: Omit<MemberProbeResult, "container"> & {
          readonly validations?: ValidationCounters;
        };
        readonly trust?: TrustByLedger<ObservedTrust>;
        /** The channels whose ordering service its server does not reach. */
        readonly cutOff?: readonly string[];
        /** The neighbours that its server does not reach. */
        readonly unreached?: readonly string[];
      }
    >
  >;
  /** Times in ms since 1970, by the names in `signalName`. */
  readonly signals: Readonly<Record<string, number>>;
  /** Whether each data disk is read-only, by its name. */
  readonly readOnly?: Readonly<Record<string, boolean>>;
}

/** A Prometheus alerting rule. */
export interface AlertRule {
  /** The name of the alarm, as in `status`. */
  readonly alarm: string;
  readonly expr: string;
  readonly for: string;
  readonly severity: "critical" | "warning" | "none";
  /** Distinguishes rules with the same alarm and severity. */
  readonly labels?: Readonly<Record<string, string>>;
  /** A Prometheus template. */
  readonly summary: string;
}

/** A Grafana time series panel. */
export interface Panel {
  readonly title: string;
  readonly expr: string;
  /** A Grafana template, e.g. `{{service}}`. */
  readonly legend: string;
  /** A Grafana unit. Default: a plain number. */
  readonly unit?: "percentunit" | "s" | "ops" | "dtdurations" | "Bps";
}
