import { z } from "zod";
import { name, port } from "./server-schema.js";

/** A registry image pinned by digest, so that exactly the reviewed image runs. */
export const imageReference = z
  .string()
  .regex(
    /^[a-z0-9.-]+(:\d+)?\/[a-z0-9._/-]+(:[A-Za-z0-9._-]+)?@sha256:[0-9a-f]{64}$/,
    "registry/name@sha256:digest (docker buildx imagetools inspect NAME prints the digest)",
  )
  .meta({
    remedy: "pin the image by digest; docker buildx imagetools inspect NAME prints the digest",
    examples: [`registry.example.com/mycc@sha256:${"0123456789abcdef".repeat(4)}`],
  });

/** Image sources: the user's registry (by digest) or uploaded archives. */
export const images = z
  .strictObject({
    archives: z.string().min(1).optional().meta({
      description:
        "Directory of `docker save` archives named NAME.tar, relative to the project directory (which contains Pulumi.yaml). Use archives if you have no registry. Each archive is uploaded once.",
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
        "Images in your own registry, by image name. These references take precedence over archives. The `image-source` rule reports each required image that has no source.",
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
        }),
      })
      .optional()
      .meta({ description: "Credentials for your registry." }),
  })
  .default({ references: {} })
  .meta({ description: "Image sources." });
