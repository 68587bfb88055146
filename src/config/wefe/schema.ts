import { z } from "zod";
import { host, name } from "../server-schema.js";

/** The hardware tiers in section 1 of the WeFe deployment manual. */
export const sideTier = z.enum(["trial", "economy", "production"]);

const sha256 = z
  .string()
  .regex(/^[0-9a-f]{64}$/, "64 hexadecimal digits, as sha256sum prints them")
  .meta({ examples: ["0123456789abcdef".repeat(4)] });

const archive = z.strictObject({
  path: z
    .string()
    .min(1)
    .meta({
      description:
        "Path of a `docker save` archive with one or more images, relative to the project directory.",
      examples: ["vendor/allImages.tar"],
    }),
  sha256: sha256.optional().meta({
    ...sha256.meta(),
    description:
      "SHA-256 checksum of the archive. A mismatch is an error. Default: the matching entry in the `checksums` file.",
  }),
});

/** Compose keys that can give a container control of its host. */
export const privilegeKeys = [
  "privileged",
  "cap_add",
  "devices",
  "security_opt",
  "network_mode",
  "group_add",
  "volumes",
] as const;

/** The vendor's closed-source package, supplied by the user. */
const wefePackage = z.strictObject({
  path: z
    .string()
    .min(1)
    .meta({
      description:
        "Path of the vendor's deployment package (a tar file or directory), relative to the project directory.",
      examples: ["vendor/wefe-deploy-v3.8.6.tar"],
    }),
  sha256: sha256.optional().meta({
    ...sha256.meta(),
    description:
      "SHA-256 checksum of the tar file or directory listing, as printed by `npx consortium images wefe-package PATH`. A mismatch is an error. Default: the matching entry in the `checksums` file.",
  }),
  checksums: z
    .string()
    .min(1)
    .optional()
    .meta({
      description:
        "Checksum file in `sha256sum` format, relative to the project directory. Paths in the file are relative to the file's directory. The file is used for the vendor package and for each image archive unless `sha256` is set for them.",
      examples: ["vendor/SHA256SUMS"],
    }),
  images: z
    .strictObject({
      amd64: z.array(archive).default([]).meta({ description: "Archives for x86_64 servers." }),
      arm64: z.array(archive).default([]).meta({ description: "Archives for aarch64 servers." }),
    })
    .prefault({})
    .meta({ description: "The vendor's image archives by architecture, e.g. allImages.tar." }),
  rights: z
    .partialRecord(z.enum(privilegeKeys), z.array(z.string().min(1)))
    .default({})
    .meta({
      description:
        "Services allowed to have host privileges, listed by Compose key. Any other service that requests such privileges is rejected.",
      examples: [{ privileged: ["wefe-fusion-service"] }],
    }),
});

/** Returns the schema for the address of existing middleware (WeFe deployment manual, 6.1). */
const existing = (what: string) =>
  host.optional().meta({ description: `Address of an existing ${what}. Default: a new one is deployed.` });

const tier = sideTier.optional().meta({
  description: "WeFe hardware tier. Default: the stack's tier.",
});

/** Returns the schema for the statement that opens a side's logins to other hosts. */
const defaultPasswords = (what: string) =>
  z
    .enum(["unchanged", "changed"])
    .optional()
    .meta({
      description: `Set \`changed\` after you have replaced the package's public passwords. That opens ${what} to other hosts. Databases and internal services stay closed. Default: \`unchanged\`.`,
    });

/** The union, either deployed by this stack or external. */
const union = z
  .strictObject({
    server: name
      .optional()
      .meta({ description: "Server that runs the union. Set either `server` or `url`." }),
    url: z
      .string()
      .regex(/^https?:\/\/[A-Za-z0-9.:[\]-]+(\/[A-Za-z0-9._~/-]*)?\/$/, "http://host:port/union-service/")
      .optional()
      .meta({
        description: "URL of an existing union, as in `wefe.union.base-url`.",
        examples: ["http://10.0.0.9:8086/union-service/"],
      }),
    tier,
    defaultPasswords: defaultPasswords("the manager"),
    existing: z
      .strictObject({ mongodb: existing("MongoDB instance"), fisco: existing("FISCO BCOS node") })
      .prefault({})
      .meta({
        description:
          "Addresses of existing middleware services. The stack does not deploy the services listed here.",
      }),
  })
  .meta({ description: "The WeFe union. Set `server` to deploy one, or `url` to use an existing union." });

/** One member. */
const member = z.strictObject({
  server: name.meta({ description: "Server that runs the WeFe member. Members cannot share a server." }),
  tier,
  defaultPasswords: defaultPasswords("the portal and the optional components"),
  optional: z
    .array(z.enum(["serving", "fusion", "flsql", "visualfl"]))
    .default([])
    .meta({ description: "Optional components: serving, fusion, flsql (x86 only), visualfl (x86 only)." }),
  existing: z
    .strictObject({
      mysql: existing("MySQL instance"),
      redis: existing("Redis instance"),
      clickhouse: existing("ClickHouse instance"),
    })
    .prefault({})
    .meta({
      description:
        "Addresses of existing middleware services. The stack does not deploy the services listed here.",
    }),
  rootOrganization: z
    .string()
    .min(1)
    .max(64)
    .regex(/^(?!\s)\P{Cc}*(?<!\s)$/u, "a name without control characters or surrounding whitespace")
    .optional()
    .meta({
      description: "Name of the IAM root organisation. Default: the name in the package.",
    }),
});

/** A WeFe federation: one union and its members. */
export const wefe = z.strictObject({
  package: wefePackage.meta({ description: "The vendor's package." }),
  subnet: z
    .cidrv4()
    .optional()
    .meta({
      description:
        "Subnet of the bridge network on each server. Changing it recreates all services. Default: the subnet in the package.",
      examples: ["172.30.0.0/16"],
    }),
  chain: z
    .enum(["fisco"])
    .default("fisco")
    .meta({ description: "Blockchain used by the union. Only FISCO BCOS is supported." }),
  union,
  members: z.record(name, member).default({}).meta({ description: "WeFe members by name." }),
  partners: z
    .record(
      name,
      z.strictObject({
        address: z.ipv4().meta({ description: "Address of the member's server.", examples: ["203.0.113.7"] }),
      }),
    )
    .optional()
    .meta({
      description:
        "Members that other owners run, by name. `npx consortium firewall` opens the gateway and union ports to them.",
    }),
});

/** Federation settings with defaults applied. */
export type WefeSettings = z.output<typeof wefe>;
