import { z } from "zod";
import { name, port } from "./server-schema.js";

const repository = "[a-z0-9][a-z0-9.-]*(:\\d+)?(/[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*)";
const tag = ":\\w[\\w.-]{0,127}";

/** A reference with a tag and without a digest. */
export const taggedReference = new RegExp(`^${repository}+${tag}$`);

/** A registry image with a tag, which the lock file pins, or with a digest. */
export const imageReference = z
  .string()
  .regex(
    new RegExp(`^${repository}+(${tag}|(${tag})?@sha256:[0-9a-f]{64})$`),
    "registry/name:tag or registry/name@sha256:digest",
  )
  .meta({
    remedy: "write the registry, the name and a tag or digest",
    examples: [`registry.example.com/mycc@sha256:${"0123456789abcdef".repeat(4)}`],
  });

/** A repository in a registry, without a tag. */
export const imageRepository = z
  .string()
  .regex(new RegExp(`^${repository}+$`), "registry/name, without a tag")
  .meta({ examples: ["harbor.bank.internal/apps/mycc"] });

/** A registry with an optional path, under which the published images have their Docker Hub names. */
export const mirror = z
  .string()
  .regex(
    new RegExp(`^(?=localhost([:/]|$)|[^/]*[.:])${repository}*$`),
    "a registry's host name, optionally with :port and /path, without https://",
  );

/** Image sources: published images, a mirror, the user's registry or uploaded archives. */
export const images = z
  .strictObject({
    mirror: mirror.optional().meta({
      description:
        "Registry that replaces Docker Hub for the published images, as `host[:port][/path]`. Servers pull `MIRROR/library/registry`, for example.",
      examples: ["mirror.bank.internal/dockerhub"],
    }),
    mirrorCaFile: z.string().min(1).optional().meta({
      projectFile: true,
      description:
        "PEM file with the CA certificates of the mirror, relative to the project directory. The stack installs them for Docker on each server. Cluster nodes must already trust them.",
    }),
    lock: z.string().min(1).optional().meta({
      description:
        "Lock file that `npx consortium images pin` writes, relative to the project directory. Default: `Pulumi.<stack>.images.lock`.",
    }),
    archives: z.string().min(1).optional().meta({
      description:
        "Directory of `docker save` archives named NAME.tar, relative to the project directory (which contains Pulumi.yaml). It replaces the published images, unless `mirror` is also set (`docker.io` is a valid mirror). Each archive is uploaded once.",
    }),
    registry: z
      .strictObject({
        server: name.meta({ description: "Server that runs the registry." }),
        port: port.default(5000).meta({ description: "Port of the registry." }),
      })
      .optional()
      .meta({
        description:
          "Registry that the stack deploys. Servers pull the archived images from it. If omitted, archives are loaded directly on each server.",
      }),
    references: z.record(name, imageReference).default({}).meta({
      description:
        "Images in your own registry, by image name, each with a tag or digest. They take precedence over published images and archives. The `image-source` rule reports each required image that has no source.",
    }),
    credentials: z
      .strictObject({
        address: z
          .string()
          .regex(
            /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:\d+)?$/,
            "a registry's host name, with :port if it is not 443",
          )
          .meta({ description: "Registry host, with port if it is not 443." }),
        username: z.string().min(1).meta({ description: "Registry user name." }),
        password: z.string().min(1).meta({
          secret: true,
          description: "Registry password. Set it with `pulumi config set --secret --path`.",
          remedy: "run pulumi config set --secret --path 'consortium:images.credentials.password'",
        }),
      })
      .optional()
      .meta({ description: "Credentials for your registry or mirror." }),
  })
  .default({ references: {} })
  .meta({ description: "Image sources. By default, the stack pulls the published images from Docker Hub." });
