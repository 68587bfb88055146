/** The inputs of the image actions. They contain no secrets and nothing that depends on the operator's machine. */

import type { Host, SshHost } from "../../runtime/host.js";
import type {
  BuiltImage,
  LoadedImage,
  RegistryImage,
  ResolvedImage,
} from "../../topology/plan/images/catalogue.js";

/** `images:Load`: loads images directly into one server. Existing images are skipped. */
export interface LoadImageSpec {
  readonly server: Host;
  readonly images: readonly Pick<LoadedImage, "name" | "id" | "reference" | "archive">[];
}

/** `pull-image`: pulls an image into one server, unless it exists. */
export interface PullImageSpec {
  readonly server: SshHost;
  readonly reference: string;
  /** The server of the stack's own registry, if the image is there. */
  readonly registryServer?: string | undefined;
}

/** `images:Build`: builds an image unless it exists, and pushes it or loads it into the servers that lack it. */
export interface BuildImageSpec extends Pick<BuiltImage, "name" | "reference" | "architecture" | "build"> {
  readonly servers: readonly Host[];
  /** Set if the stack may still have to install Docker Engine on the builder. The action then succeeds without it. */
  readonly optional?: true;
  /** `host[:port]` of the mirror whose CA the stack may still have to install there. The action then also succeeds. */
  readonly mirrorCa?: string | undefined;
}

/** The stack's registry, reached at its private address through an SSH connection to its server. */
export interface RegistryEndpoint {
  readonly server: Host;
  readonly port: number;
  readonly username: string;
}

/** The secrets of `push-images` and `registry-ready`, passed on stdin. */
export interface RegistrySecrets {
  readonly password: string;
  /** The CA that signed the registry's certificate, PEM. No other CA is trusted. */
  readonly caCertificate: string;
}

/** `images:Push`: pushes images to the stack's registry. Each blob is sent once; existing blobs are skipped. */
export interface PushImagesSpec {
  readonly registry: RegistryEndpoint;
  readonly images: readonly Pick<RegistryImage, "name" | "id" | "manifestDigest" | "archive">[];
}

/** `gate:Registry`: waits until the registry responds over TLS and accepts the login. */
export interface RegistryReadySpec {
  /** The container's ID, so that the gate runs again when it is replaced. */
  readonly id?: string;
  readonly registry: RegistryEndpoint;
  /** The registry's container. Its last log lines are shown if the registry does not become ready. */
  readonly container: string;
  readonly deadlineSeconds: number;
}

/** The result of `load-image` and `push-images`: image names and bytes sent. */
export interface DeliveryResult {
  readonly pushed: readonly string[];
  readonly skipped: readonly string[];
  readonly bytes: number;
}

/** Returns a server's `load-image` spec, or undefined when it loads no image. */
export function loadImageSpec(images: readonly ResolvedImage[], server: Host): LoadImageSpec | undefined {
  const loaded = images
    .filter((image) => image.kind === "loaded")
    .filter((image) => image.servers.includes(server.name))
    .map(({ name, id, reference, archive }) => ({ name, id, reference, archive }));
  return loaded.length === 0 ? undefined : { server, images: loaded };
}

/** Returns the `push-images` spec, or undefined when no image comes from the stack's registry. */
export function pushImagesSpec(
  images: readonly ResolvedImage[],
  registry: RegistryEndpoint,
): PushImagesSpec | undefined {
  const pushed = images
    .filter((image) => image.kind === "registry")
    .map(({ name, id, manifestDigest, archive }) => ({ name, id, manifestDigest, archive }));
  return pushed.length === 0 ? undefined : { registry, images: pushed };
}
