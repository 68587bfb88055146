import type { Finding } from "../../../config/findings.js";
import type { privilegeKeys, WefeSettings } from "../../../config/wefe/schema.js";
import { serviceFinding } from "../plan/findings.js";
import type { VendorService } from "../plan/package/types.js";

type PrivilegeKey = (typeof privilegeKeys)[number];

/**
 * Capabilities that do not endanger the server: Docker's defaults, and two for databases (thread priority and memory
 * locking).
 */
const harmlessCapabilities = new Set([
  ...["AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE"],
  ...["NET_RAW", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"],
  ...["SYS_NICE", "IPC_LOCK"],
]);

/** Returns the host privileges that a service's compose file requests, by key. */
export function requestedPrivileges({ options, attachment }: VendorService): [PrivilegeKey, string][] {
  const { privileged, capabilities, devices = [], securityOptions = [], groups = [] } = options;
  const requested: [PrivilegeKey, readonly string[]][] = [
    ["privileged", privileged ? ["true"] : []],
    [
      "cap_add",
      (capabilities?.add ?? []).filter(
        (name) => !harmlessCapabilities.has(name.replace(/^CAP_/i, "").toUpperCase()),
      ),
    ],
    ["devices", devices.map(({ from }) => from)],
    ["security_opt", securityOptions.filter((option) => !/^no-new-privileges([:=]true)?$/.test(option))],
    ["network_mode", attachment.kind === "host" ? ["host"] : []],
    ["group_add", groups],
  ];
  return requested.filter(([, values]) => values.length > 0).map(([key, values]) => [key, values.join(", ")]);
}

/** Reports each host privilege that a service requests and the stack file does not grant. */
export function privilegeFindings(vendor: VendorService, { rights }: WefeSettings["package"]): Finding[] {
  return requestedPrivileges(vendor)
    .filter(([key]) => !rights[key]?.includes(vendor.name))
    .map(([key, found]) =>
      serviceFinding("wefe-rights", vendor, key, {
        message: `${vendor.name} could take control of its server`,
        found,
        allowed: "no host privileges, unless the stack file grants them to the service",
        remedy: `if you trust this image with root access to the server, set wefe.package.rights: { ${key}: [${vendor.name}] }`,
      }),
    );
}

/**
 * Reports each service that can write to a directory that contains the source of any bind mount. The service
 * could replace that source with a symbolic link to any path of the server, which Docker follows at the next start.
 * @param services all services of one server
 */
export function nestedBindFindings(
  services: readonly VendorService[],
  { rights }: WefeSettings["package"],
): Finding[] {
  const binds = services.flatMap(({ name, mounts }) =>
    mounts.filter(({ kind }) => kind === "package").map((mount) => ({ ...mount, service: name })),
  );
  return services.flatMap((vendor) => {
    const { name } = vendor;
    const nested = binds
      .filter(({ service, access }) => service === name && access === "write")
      .flatMap((outer) =>
        binds
          .filter(({ source }) => source.startsWith(`${outer.source}/`))
          .map((inner) => `${outer.source} is writable, and ${inner.service} mounts ${inner.source}`),
      );
    if (nested.length === 0 || rights.volumes?.includes(name)) return [];
    return serviceFinding("wefe-rights", vendor, "volumes", {
      message: `${name} could redirect a bind mount to any path of its server`,
      found: nested.join("; "),
      allowed: "no bind mount source below a writable bind mount, unless the stack file grants it",
      remedy: `mount the outer directory with :ro; or, if you trust this image with root access to the server, set wefe.package.rights: { volumes: [${name}] }`,
    });
  });
}
