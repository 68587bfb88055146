import { containerOf, dataVolume, limitsOf, type StackBase } from "../context.js";
import type { PlannedService } from "../model/service.js";
import { registryPhase, registryRole } from "./registry-role.js";

/** The names by which the plan refers to the registry's certificates, key and password file. */
export const registryMaterial = {
  /** Certificate of the CA that signs the registry's certificate. */
  ca: "registry/ca",
  /** The registry's certificate, with the server's address in the SAN. */
  certificate: "registry/tls/cert",
  key: "registry/tls/key",
  /** One line `consortium:<bcrypt hash>`. The distribution registry accepts only bcrypt. */
  htpasswd: "registry/htpasswd",
} as const;

/** The only account of the stack's registry: the operator pushes with it, and the servers pull with it. */
export const registryUsername = "consortium";

const directory = "/etc/consortium-registry";

/** Plans the stack's registry (CNCF Distribution). Returns undefined if none is configured. */
export function planRegistry(context: StackBase): PlannedService | undefined {
  const settings = context.settings.images.registry;
  if (!settings) return undefined;
  const name = "registry";
  const address = context.placement.listenAddress(settings.server);
  const port = context.ports.claim(settings.server, settings.port);
  return {
    name,
    container: containerOf(context, name),
    role: registryRole,
    phase: registryPhase,
    server: settings.server,
    image: "registry",
    command: ["serve", `${directory}/config.yml`],
    // By default, Distribution 3.x sends traces to localhost:4318 and logs an error for each failed export.
    env: { OTEL_TRACES_EXPORTER: "none" },
    hosts: {},
    volumes: [dataVolume(context, name, "data", "/var/lib/registry")],
    files: [
      {
        path: `${directory}/config.yml`,
        mode: "0644",
        source: { kind: "text", text: configuration(address, port) },
      },
      material(`${directory}/tls.crt`, "0644", registryMaterial.certificate),
      material(`${directory}/tls.key`, "0600", registryMaterial.key),
      material(`${directory}/htpasswd`, "0600", registryMaterial.htpasswd),
    ],
    ports: [context.placement.sharedPort("registry", settings.server, port)],
    limits: limitsOf(context, "registry"),
    stopSeconds: 10,
  };
}

/** Returns the registry's `address:port`, as used in image references and `certs.d`. */
export function registryAddress(service: PlannedService): string {
  const [port] = service.ports;
  if (!port) throw new Error(`${service.name} has no port`);
  return `${port.address}:${port.port}`;
}

function material(path: string, mode: "0600" | "0644", name: string) {
  return { path, mode, source: { kind: "material", name } } as const;
}

/** Renders the complete configuration, which replaces the image's default. */
function configuration(address: string, port: number): string {
  return `version: 0.1
log:
  level: warn
  accesslog: { disabled: true }
storage:
  filesystem: { rootdirectory: /var/lib/registry }
http:
  addr: "${address}:${port}"
  tls:
    certificate: ${directory}/tls.crt
    key: ${directory}/tls.key
    minimumtls: tls1.2
auth:
  htpasswd:
    realm: consortium
    path: ${directory}/htpasswd
`;
}
