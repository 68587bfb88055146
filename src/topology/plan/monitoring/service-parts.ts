/** The settings and files that all monitoring services have in common. */

import { containerOf, limitsOf, type StackBase } from "../context.js";
import type { PlannedFile, PlannedService } from "../model/service.js";
import { type MonitoringRole, monitoringPhase } from "./roles.js";
import type { TlsFiles } from "./types.js";

/** The names by which the plan refers to content that the component provides. */
export const monitoringMaterial = {
  script: "monitoring/exporter",
  certificates: "monitoring/certificates",
  trust: "monitoring/trust",
  alertmanager: "monitoring/alertmanager",
  /** The files of `client`, or of an exporter by its service name. */
  tls: (holder: string): TlsFiles => ({
    ca: "monitoring/ca",
    certificate: `monitoring/${holder}/certificate`,
    key: `monitoring/${holder}/key`,
  }),
} as const;

/** The directory of their files in a container. */
export const directory = "/etc/consortium";

/** Returns the files with which a service connects to the exporters. */
export const clientFiles = () => tlsFiles("client", monitoringMaterial.tls("client"));

/** Returns a service without a command, files or ports. */
export function baseService(
  context: StackBase,
  role: MonitoringRole,
  name: string,
  server: string,
): PlannedService {
  return {
    name,
    container: containerOf(context, name),
    role,
    phase: monitoringPhase,
    server,
    image: role,
    command: [],
    env: {},
    hosts: {},
    volumes: [],
    files: [],
    ports: [],
    stopSeconds: 10,
    // An exporter reserves no CPU, so that it fits on a server that its nodes fill. This is the weight of 0.1 CPUs.
    limits: { ...limitsOf(context, role), cpuWeight: 102 },
  };
}

/** Returns the three files of a TLS identity, and their paths. */
export function tlsFiles(name: string, { ca, certificate, key }: TlsFiles) {
  const files = [
    materialFile(`${name}-ca.crt`, "0644", ca),
    materialFile(`${name}.crt`, "0644", certificate),
    materialFile(`${name}.key`, "0600", key),
  ] as const;
  return { files, paths: { ca: files[0].path, certificate: files[1].path, key: files[2].path } };
}

/** Returns a file whose content the component provides under `name`. */
export function materialFile(file: string, mode: PlannedFile["mode"], name: string): PlannedFile {
  return { path: `${directory}/${file}`, mode, source: { kind: "material", name } };
}

/** Returns a file that holds no secret. */
export function textFile(file: string, text: string): PlannedFile {
  return { path: `${directory}/${file}`, mode: "0644", source: { kind: "text", text } };
}
