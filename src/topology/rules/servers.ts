import { secretPlaceholder, skippedChecks } from "../../config/errors/redact.js";
import type { LoadedSettings } from "../../config/load.js";
import { formatMiB } from "../../config/units.js";
import type { NeedRow, ServerReference } from "../network-type.js";
import { networkTypes } from "../networks.js";
import type { Plan } from "../plan/model/plan.js";
import { needsOf, reservedMiB } from "../plan/needs.js";
import { loginOf } from "../plan/placement/login.js";
import { unknownServerViolation } from "./not-known.js";
import { type Rule, repeated } from "./rule.js";

/** Returns the SSH settings of the stack and of each server as written, with their paths. */
const writtenSsh = ({ ssh = {}, servers }: LoadedSettings) => [
  [["ssh"], ssh] as const,
  ...Object.entries(servers).map(([name, server]) => [["servers", name, "ssh"], server.ssh] as const),
];

export const jumpHost: Rule<LoadedSettings> = {
  id: "jump-host",
  severity: "error",
  holds: "every referenced jump host must be defined in `jumpHosts`",
  source: "project rule: jump host keys are pinned like server keys",
  check(settings, at) {
    const known = Object.keys(settings.jumpHosts);
    return writtenSsh(settings).flatMap(([path, ssh]) =>
      ssh.jump === undefined || known.includes(ssh.jump)
        ? []
        : at([...path, "jump"], {
            message: "unknown jump host",
            found: ssh.jump,
            allowed: known.length > 0 ? known.join(", ") : "an entry of `jumpHosts`; none is defined",
            remedy: `add jumpHosts.${ssh.jump} with host, user and hostKey, or correct the name`,
          }),
    );
  },
};

export const jumpAndProxy: Rule<LoadedSettings> = {
  id: "jump-and-proxy",
  severity: "error",
  holds: "a server must not have both `ssh.jump` and `ssh.proxyCommand`",
  source: "ssh_config(5): ProxyJump and ProxyCommand compete",
  check(settings, at) {
    return writtenSsh(settings).flatMap(([path, ssh]) =>
      ssh.jump === undefined || ssh.proxyCommand === undefined
        ? []
        : at([...path, "proxyCommand"], {
            message: "both a jump host and a proxy command are set",
            found: `jump: ${ssh.jump}`,
            allowed: "one of them",
            remedy: `remove one of the two, or move proxyCommand to jumpHosts.${ssh.jump} to reach the jump host with it`,
          }),
    );
  },
};

/** Matches a literal password in a URL, or in the proxy login option of ncat or socat. */
const proxyPassword = /\/\/[^\s/:@]+:[^\s/$@][^\s/@]*@|proxy-?auth[= ]+["']?[^\s:]+:[^\s$"']/;

export const proxySecret: Rule<LoadedSettings> = {
  id: "proxy-secret",
  severity: "error",
  holds: "a `proxyCommand` must not be a Pulumi secret or contain a password",
  source: "project rule: the command appears in plans, in the process list and unencrypted in the state",
  check: (settings, at) =>
    [
      ...writtenSsh(settings),
      ...Object.entries(settings.jumpHosts).map(([name, host]) => [["jumpHosts", name], host] as const),
    ].flatMap(([path, { proxyCommand = "" }]) =>
      proxyCommand === secretPlaceholder || proxyPassword.test(proxyCommand)
        ? at([...path, "proxyCommand"], {
            message: "a proxy command cannot hold a secret, because it is stored and shown in plain text",
            found: skippedChecks,
            allowed: "a plain command without a password",
            remedy:
              "write the command in plain text, and let the program read the password from a file or an environment variable, such as ncat's NCAT_PROXY_AUTH",
          })
        : [],
    ),
};

export const loginTwice: Rule<LoadedSettings> = {
  id: "login-twice",
  severity: "error",
  holds: "each server must have a unique SSH endpoint",
  source: "project rule: two entries for one machine would make conflicting changes",
  check(settings, at) {
    const logins = Object.entries(settings.servers).map(([name, server]) => {
      const { host, port, jump, proxyCommand = "" } = loginOf(settings, server);
      // Behind different jump hosts or proxy commands, the same address may belong to two machines.
      const login = `${host}:${port}${jump === undefined ? "" : ` through ${jump}`}`;
      return { name, written: server.ssh.host !== undefined, login, proxy: proxyCommand };
    });
    return repeated(logins, ({ login, proxy }) => `${login} ${proxy}`)
      .filter((group) => group.some(({ written }) => written))
      .flatMap(([first, ...others]) =>
        others.map(({ name, login }) =>
          at(["servers", name, "ssh", "host"], {
            message: "duplicate SSH endpoint",
            found: `${login}, also used by ${first?.name}`,
            allowed: "a unique combination of host, port and jump host",
            remedy: "correct one of the entries, or merge them into one server",
          }),
        ),
      );
  },
};

const figures = [
  { key: "cpus", of: "cpus", show: (amount: number) => `${amount} CPUs`, what: "CPUs" },
  { key: "memory", of: "memoryMiB", show: formatMiB, what: "memory" },
  { key: "disk", of: "diskMiB", show: formatMiB, what: "disk" },
] as const;

/** Compares the total sizes of a server's services with the server's declared capacity, if it has one. */
export const serverFits: Rule<Plan> = {
  id: "server-fits",
  severity: "error",
  holds:
    "each server must have enough CPUs, memory and disk for its services, as sized by the tier and the overrides, plus the system reserve",
  source: "the tier tables in configuration.md, which list their sources",
  check(plan, at) {
    return plan.servers.flatMap((server) => {
      const { rows, system } = needsOf(plan, server.name);
      if (rows.length === 0) return [];
      return figures.flatMap(({ key, of, show, what }) => {
        const reserved = of === "memoryMiB" ? reservedMiB(plan, server.name) : 0;
        const needed = server.needs[of] + reserved;
        const declared = server[of];
        if (declared === undefined || needed <= declared) return [];
        // The wefe-hardware rule reports a server that is below WeFe's own minimum (the first row).
        if (system === "included" && (rows[0]?.[of] ?? 0) > declared) return [];
        const kept = reserved > 0 ? `, ${show(reserved)} for the system` : "";
        return at(["servers", server.name, key], {
          message: `not enough ${what} for the server's services`,
          found: show(declared),
          allowed: `${show(needed)} or more: ${sumOf(rows, of, show)}${kept}`,
          remedy: `if the server has more, correct or remove this value; otherwise move a service to another server, use a larger server, ${plan.tier === "trial" ? "" : `choose a lower tier than ${plan.tier}, `}or set a lower \`${key}\` for its services in consortium:overrides`,
        });
      });
    });
  },
};

/** Formats the rows, e.g. `2 x production/kafka 6GiB, production/zookeeper 2GiB`. */
function sumOf(
  rows: readonly NeedRow[],
  of: (typeof figures)[number]["of"],
  show: (amount: number) => string,
): string {
  return rows
    .map(({ name, count, [of]: figure }) => `${count > 1 ? `${count} x ` : ""}${name} ${show(figure)}`)
    .join(", ");
}

export const unknownServer: Rule<LoadedSettings> = {
  id: "unknown-server",
  severity: "error",
  holds: "every service must reference a server that the stack defines",
  source: "project rule",
  needsServers: true,
  check(settings, at) {
    const known = Object.keys(settings.servers);
    return serverReferences(settings)
      .filter(({ server }) => !known.includes(server))
      .map(({ server, path }) => at(path, unknownServerViolation(server, known)));
  },
};

/** Returns all server references in the settings, including those of the registry and of monitoring. */
export function serverReferences(settings: LoadedSettings): ServerReference[] {
  const { registry } = settings.images;
  const monitoring = settings.monitoring?.server;
  return [
    ...networkTypes.flatMap((network) => network.servers(settings)),
    ...(registry ? [{ server: registry.server, path: ["images", "registry", "server"] }] : []),
    ...(monitoring === undefined ? [] : [{ server: monitoring, path: ["monitoring", "server"] }]),
  ];
}
