/** The parts of an image's name. */
export interface ImageName {
  /** Registry host, e.g. `registry.example.com:5000`. Absent for the default registry. */
  readonly registry?: string;
  /** Repository path, e.g. `mysql`, `wefe/mongo`, without the implicit `library` namespace. */
  readonly path: string;
  readonly tag: string;
  /** `sha256:…` if the name has a digest. The tag is then ignored. */
  readonly digest?: string;
}

/**
 * Parses an image name as Docker does (github.com/distribution/reference, ParseNormalizedNamed). The first segment is a
 * registry if it looks like a host. The tag defaults to `latest`. Returns undefined for an invalid name.
 */
export function imageName(written: string): ImageName | undefined {
  const match = /^([^@\s]+?)(?::([\w][\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}))?$/.exec(written);
  const [, name = "", tag = "latest", digest] = match ?? [];
  if (!match) return undefined;
  const [first = "", ...rest] = name.split("/");
  const hasRegistry = rest.length > 0 && (/[.:]/.test(first) || first === "localhost");
  const path = hasRegistry ? rest.join("/") : name;
  if (!/^[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*$/.test(path))
    return undefined;
  return {
    ...(hasRegistry ? { registry: first } : {}),
    path: path.replace(/^library\/(?=[^/]+$)/, ""),
    tag,
    ...(digest === undefined ? {} : { digest }),
  };
}

/**
 * Checks whether two names refer to the same image. A name without a registry matches any registry, because archives
 * record the source registry and Compose files omit it.
 */
export function sameImage(a: string, b: string): boolean {
  const one = imageName(a);
  const other = imageName(b);
  if (!one || !other || one.path !== other.path) return false;
  if (one.registry !== undefined && other.registry !== undefined && one.registry !== other.registry)
    return false;
  if (one.digest !== undefined || other.digest !== undefined) return one.digest === other.digest;
  return one.tag === other.tag;
}

/** Returns the `host[:port]` of a registry's address or URL. Docker Hub has several names. */
export function registryHost(address: string): string {
  const host = address.replace(/^https?:\/\//, "").replace(/\/.*/, "");
  return /^(index|registry-1)\.docker\.io$/.test(host) ? "docker.io" : host;
}
