import { isIPv4 } from "node:net";
import { z } from "zod";
import { messageOf } from "../runtime/ssh/errors.js";
import { readPastedKey } from "../runtime/ssh/host-key.js";
import { cpuTypes } from "./cpu-type.js";
import { valueAt } from "./errors/issues.js";
import { parseSize, parseTime, sizePattern, timePattern } from "./units.js";

/** A name used in host entries, container names and certificates: one DNS label in lower or upper case. */
export const name = z
  .string()
  .regex(
    /^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$/,
    "letters, digits and hyphens, at most 63 characters, e.g. node0",
  );

/** A TCP port that a service may listen on. */
export const port = z.int().min(1).max(65535);

/** Maximum duration of any setting, in milliseconds. */
const tenYears = 87_600 * 3_600_000;

/** A size such as `16GiB`, parsed to bytes. */
export const bytes = z
  .string()
  .refine((text) => parseSize(text) !== undefined, {
    error: "an integer with B, KiB, MiB, GiB or TiB, e.g. 16GiB",
    params: { format: true },
    abort: true,
  })
  .refine((text) => Number.isSafeInteger(parseSize(text)), "less than 8192TiB")
  .transform((text) => parseSize(text) ?? 0)
  .meta({ pattern: sizePattern.source, examples: ["16GiB"] });

/** A duration such as `2s`, parsed to milliseconds. */
export const milliseconds = z
  .string()
  .refine((text) => parseTime(text) !== undefined, {
    error: "integers with ms, s, m or h, e.g. 2s or 1m30s",
    params: { format: true },
    abort: true,
  })
  .refine((text) => (parseTime(text) ?? 0) <= tenYears, "at most 87600h")
  .transform((text) => parseTime(text) ?? 0)
  .meta({ pattern: timePattern.source, examples: ["2s"] });

/** A DNS domain such as `org1.example.com`. */
export const domain = z
  .string()
  .regex(
    /^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
    "a lower-case DNS domain with at least one dot, e.g. org1.example.com",
  )
  .meta({ examples: ["org1.example.com"] });

/** A host name or address, without characters that a shell or option parser could misinterpret. */
export const host = z
  .string()
  .regex(/^[A-Za-z0-9]([A-Za-z0-9._:-]*[A-Za-z0-9])?$/, "a host name or an IP address")
  .meta({ examples: ["bastion.example.com"] });

/** A lower-case DNS name. Its last label starts with a letter, so a mistyped IP address is not taken for a name. */
const dnsName = /^(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** An IPv4 address or a DNS name that can be written into a certificate. */
export const networkAddress = z
  .string()
  .refine((text) => isIPv4(text) || dnsName.test(text), "an IPv4 address or a lower-case DNS name")
  .meta({ examples: ["ledger.example.com"] });

/** A user name. LDAP and Active Directory names may contain capitals, dots and a domain, e.g. `CORP\\ann`. */
export const user = z
  .string()
  .regex(
    /^[A-Za-z0-9_]([A-Za-z0-9_.@\\+-]*[A-Za-z0-9_.-])?\$?$/,
    "a user name: letters, digits and _ . - + @ \\, optionally ending in $",
  )
  .meta({ examples: ["root"] });

/** Returns the remedy for a missing host key. It includes an `ssh-keyscan` command for the machine's SSH endpoint. */
function scanRemedy(machine: unknown, stack: unknown): string {
  const first = (...paths: string[]) =>
    paths.map((path) => valueAt(machine, path.split("."))).find((value) => value !== undefined);
  // A jump host has no `address`, and does not use the stack's `ssh`.
  const shared = (key: string) => (first("address") === undefined ? undefined : valueAt(stack, ["ssh", key]));
  const port = first("ssh.port", "port") ?? shared("port") ?? 22;
  const jump = first("ssh.jump") ?? (first("ssh.proxyCommand") ? undefined : shared("jump"));
  return [
    "set the public host key, e.g. from: ssh-keyscan -t ed25519",
    ...(port === 22 ? [] : [`-p ${port}`]),
    first("ssh.host", "host", "address") ?? "ADDRESS",
    ...(jump === undefined ? [] : [`(on ${jump})`]),
  ].join(" ");
}

/** The public host key of a server or jump host, in any commonly pasted format. */
export const hostKey = z
  .string()
  .transform((pasted, context) => {
    try {
      return readPastedKey(pasted);
    } catch (error) {
      context.addIssue({ code: "custom", message: messageOf(error) });
      return z.NEVER;
    }
  })
  .meta({
    description:
      "Public SSH host key, or the full output of `ssh-keyscan`. The key is pinned: any other key is rejected.",
    remedy: scanRemedy,
    examples: ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEexampleEXAMPLEexampleEXAMPLEexampleK"],
  });

/** The settings of a server or jump host that refer to the operator's machine. */
export const localSshSettings = {
  keyFile: z
    .string()
    .refine((text) => !text.includes("PRIVATE KEY"), {
      error: "the path of a key file, not the key",
      abort: true,
    })
    .regex(
      /^(~\/|(?!~))([^\p{Cc}"'%\\$]|\$\{\w+\})+$/u,
      "a path without quotes, % or \\, e.g. ~/.ssh/prod or ${DEPLOY_KEY_FILE}",
    )
    .optional()
    .meta({
      description:
        "Private key file: absolute, relative to the project directory, or starting with `~/`. `${NAME}` is replaced by the environment variable, so that each operator can use a different file. The state stores this text, never the key. Default: the keys of the SSH agent.",
      examples: ["~/.ssh/prod"],
    }),
  proxyCommand: z
    .string()
    .regex(
      /^([^\p{Cc}%]|%[hp%])+$/u,
      "a command on one line, with %h (host), %p (port) and %% (a percent sign)",
    )
    .optional()
    .meta({
      description:
        "Local command that connects its standard input and output to the SSH port, like OpenSSH's `ProxyCommand`. It runs with `sh` in the project directory. `%h` is the host and `%p` the port. The state stores this text, so pass secrets in environment variables.",
      examples: ["nc -X connect -x proxy.example.com:3128 %h %p"],
    }),
};

/** How Docker Engine is installed on a server that has none. */
export const dockerInstallation = z.strictObject({
  archive: z
    .string()
    .regex(
      /\.(tgz|tar\.gz)$/,
      "the path of a .tgz file with Docker's static binaries, e.g. docker-27.5.1.tgz",
    )
    .optional()
    .meta({
      description:
        "Archive of Docker's static binaries, relative to the project directory. It is uploaded only to servers without Docker Engine, which need systemd and iptables. Default: install with apt or dnf.",
      examples: ["docker-27.5.1.tgz"],
    }),
  httpProxy: z
    .string()
    .regex(
      /^https?:\/\/([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:\d{1,5})?\/?$/,
      "a URL without credentials, e.g. http://proxy.example.com:3128 (configure a proxy that needs a password on the server)",
    )
    .optional()
    .meta({
      description:
        "HTTP proxy for apt or dnf, and for the image pulls of the installed engine (requires systemd).",
      examples: ["http://proxy.example.com:3128"],
    }),
  noProxy: z
    .array(z.string().regex(/^[A-Za-z0-9.*:/_-]+$/, "a host name, a domain, an IP address or a CIDR range"))
    .optional()
    .meta({
      description:
        "Destinations that bypass `httpProxy`. Loopback addresses and the stack's registry always do.",
    }),
});

/** The SSH settings that a stack can give to all its servers. */
export const sharedSsh = z.strictObject({
  port: port.optional().meta({ description: "SSH port. Default: 22." }),
  user: user.optional().meta({
    description:
      "SSH user: root (the default), or a user with passwordless sudo (`sudo -n`), who is added to the docker group.",
  }),
  jump: name.optional().meta({ description: "Name of the `jumpHosts` entry to connect through." }),
  ...localSshSettings,
});

const ssh = z
  .strictObject({
    host: host.optional().meta({ description: "SSH host name or address. Default: the server's `address`." }),
    ...sharedSsh.shape,
  })
  .meta({
    description:
      "Overrides keys of the stack's `ssh` settings for this server. Either `jump` or `proxyCommand` overrides both.",
  });

/** A directory for data on a server. */
export const diskDirectory = z
  .string()
  .regex(/^(\/(?!\.{1,2}(\/|$))[A-Za-z0-9._-]+)+\/?$/, "an absolute path without . and ..")
  .refine((path) => !systemPathPattern.test(path), "a dedicated directory on a disk, e.g. /data/docker");

/** A server as declared in the stack file. The plan is computed from these values, and the preflight verifies them. */
export const server = z
  .strictObject({
    address: z
      .union([z.ipv4(), z.ipv6(), z.string().regex(dnsName)], {
        error: "an IP address or a lower-case DNS name, e.g. 10.0.1.11",
      })
      .meta({
        examples: ["10.0.1.11"],
        description:
          "Advertised address: the IP address or DNS name that other servers use to reach this server's services. Use a private address if available.",
      }),
    listenAddress: z
      .ipv4({ error: "an IPv4 address of one of the server's interfaces, or 0.0.0.0" })
      .optional()
      .meta({
        examples: ["10.0.1.11"],
        description:
          "Address that services bind to, or `0.0.0.0` for all interfaces. Set it if `address` is on no interface, as behind NAT. Default: `address`, or `0.0.0.0` if that is a DNS name.",
      }),
    externalAddress: networkAddress.optional().meta({
      description:
        "IP address or DNS name at which applications reach this server's services, on the same ports. Default: `address`.",
    }),
    hostKey,
    arch: z
      .enum(cpuTypes)
      .default("amd64")
      .meta({
        aliases: { x86_64: "amd64", "x86-64": "amd64", x64: "amd64", aarch64: "arm64", arm: "arm64" },
        description:
          "CPU architecture, verified by preflight. `arm64-v8.2` means ARMv8.2-A or later, which the MongoDB 5 and ClickHouse 22.8 images require. `arm64-v8.0` means an older ARM CPU.",
      }),
    zone: name.optional().meta({
      description: "Failure zone, such as a rack or data centre. Replicas should be spread across zones.",
    }),
    cpus: z
      .int()
      .min(1)
      .optional()
      .meta({
        description:
          "Number of CPUs. With `cpus`, `memory` and `disk`, `validate` checks offline that the services fit. Without them, only the preflight does.",
        examples: [4],
      }),
    memory: bytes.optional().meta({ description: "Total memory, e.g. 16GiB." }),
    disk: bytes.optional().meta({
      examples: ["300GiB"],
      description: "Size of the file system that holds Docker's data, e.g. 300GiB.",
    }),
    dataRoot: diskDirectory.optional().meta({
      description:
        "Docker `data-root`, for volumes and images. Applied only when consortium installs Docker; an existing installation is not changed. Default: /data/docker on servers that run a vendor package, otherwise Docker's default.",
    }),
    docker: dockerInstallation.optional().meta({
      description: "Overrides keys of the stack's `docker` settings for this server.",
    }),
    ssh: ssh.prefault({}),
  })
  .meta({ aliases: { ram: "memory", cores: "cpus", storage: "disk" } });

/** Invalid data roots: in-memory file systems, and system directories that Docker would make root-only. */
const systemPathPattern =
  /^\/((proc|sys|dev|(var\/)?run|tmp|boot)(\/.*)?|(var\/)?(tmp|lib|log)|bin|sbin|lib\d*|usr|etc|var|home|root|opt)\/?$/;

/** A SHA-256 hash in hex. */
export const sha256Hex = z.string().regex(/^[0-9a-f]{64}$/, "64 lowercase hexadecimal digits");

/** The pin of another owner's file. @param key the setting with the file's path */
export const fingerprintOf = (key: string) =>
  sha256Hex.optional().meta({
    description: `The fingerprint of the file in \`${key}\`, which is refused without it. Written when the file is imported.`,
    examples: ["6b0c".repeat(16)],
  });
