import { basename } from "node:path";
import type { Finding, RuleDescription } from "../../../config/findings.js";
import type { ImageSettings } from "../../../config/schema.js";
import { sha256 } from "../../../protocols/formats/sha256.js";
import { byName } from "../names.js";
import type { ArchiveImage, ArchiveLookup } from "./archive-image.js";
import type { ResolvedBuild } from "./build.js";
import type { NeededImage } from "./needed.js";

interface Delivered {
  /** Name in the catalogue. */
  readonly name: string;
  /** The value for `docker.RemoteImage.name`. */
  readonly reference: string;
  /** Servers that run it, by name. */
  readonly servers: readonly string[];
  /** Architecture of these servers. Set if other architectures use a different image under the same name. */
  readonly architecture?: string;
}

/** An image from a registry that the stack does not deploy. It needs no delivery. */
export interface ReferencedImage extends Delivered {
  readonly kind: "reference";
}

/** An archived image that is pushed once to the stack's registry and pulled by digest. */
export interface RegistryImage extends Delivered {
  readonly kind: "registry";
  /** The archive, relative to the project. */
  readonly archive: string;
  readonly id: string;
  readonly manifestDigest: string;
}

/** An archived image that is loaded on each server, under a tag that contains its ID. */
export interface LoadedImage extends Delivered {
  readonly kind: "loaded";
  readonly archive: string;
  readonly id: string;
}

/** An image that is built from source. Its tag contains the build's ID, so it is known before the image exists. */
export interface BuiltImage extends Delivered {
  readonly kind: "built";
  readonly architecture: string;
  readonly build: ResolvedBuild;
}

/** An image with its delivery method. */
export type ResolvedImage = ReferencedImage | RegistryImage | LoadedImage | BuiltImage;

export interface CatalogueInput {
  readonly settings: ImageSettings;
  readonly needed: readonly NeededImage[];
  /** By name: the result of `findArchives` for the names from `archivesToRead`. */
  readonly archives: Readonly<Record<string, ArchiveLookup>>;
  /** Images from archives for servers of one architecture only. They take precedence over `archives`. */
  readonly byArchitecture?: readonly ArchitectureLookup[];
  /** The images that are built from source, by name. */
  readonly builds?: Readonly<Record<string, ResolvedBuild>>;
  /** `address:port` of the stack's registry, when it has one. */
  readonly registry?: string;
}

/** The archive of an image for servers of one architecture. */
export interface ArchitectureLookup {
  readonly name: string;
  readonly architecture: string;
  readonly lookup: ArchiveLookup;
}

/** The images of a stack, and findings for those that cannot be delivered. */
export interface Catalogue {
  /** Names are unique per server. Different architectures may use different images under one name. */
  readonly images: readonly ResolvedImage[];
  readonly findings: readonly Finding[];
}

/** Archive checks run by `pulumi preview` and `up`. `validate` does not read archives. */
export const imageRules = [
  {
    id: "image-lock",
    severity: "error",
    holds:
      "the lock file must be valid; outside the trial tier, it must pin every image that is pulled by tag, and every release archive",
    source: "project rule: a tag can be moved to an image that nobody has reviewed",
  },
  {
    id: "image-missing",
    severity: "error",
    holds: "every image that is not pulled from a registry must have an archive, NAME.tar",
    source: "project rule",
  },
  {
    id: "image-ambiguous",
    severity: "error",
    holds: "with both `archives` and `mirror`, a published image must not also have an archive",
    source: "project rule: adding a mirror must not silently replace an image of your own",
  },
  {
    id: "image-archive",
    severity: "error",
    holds: "each archive must be a complete image in `docker save` format",
    source: "project rule: archives are checked before any upload",
  },
  {
    id: "image-architecture",
    severity: "error",
    holds: "each archived image must match the architecture of the servers that run it",
    source: "project rule",
  },
  {
    id: "image-build",
    severity: "error",
    holds: "the source directory and the Dockerfile of an image that the stack builds must be readable",
    source: "project rule; `validate` checks this too",
  },
  {
    id: "image-registry",
    severity: "error",
    holds: "the stack's registry must have an IPv4 address",
    source: "tested with Docker Engine 20.10: image references cannot contain IPv6 addresses",
  },
] as const satisfies readonly RuleDescription[];

/** A finding of an image rule. */
type ImageFinding = Finding & { readonly rule: (typeof imageRules)[number]["id"] };

/** Returns the names of the images that have no reference and must come from archives. */
export function archivesToRead(settings: ImageSettings, needed: readonly NeededImage[]): string[] {
  return needed.filter(({ name }) => referenceOf(settings, name) === undefined).map(({ name }) => name);
}

/** Reports archives that would be ignored in favour of the mirror's published images. */
export function replacedArchives(paths: readonly string[]): ImageFinding[] {
  if (paths.length === 0) return [];
  return [
    {
      path: "images.mirror",
      rule: "image-ambiguous",
      severity: "error",
      message: "the published images would replace these archives",
      found: paths.join(", "),
      allowed: "one source for each image",
      remedy:
        "to use the archives, remove images.mirror. To use the published images, move the archives elsewhere",
    },
  ];
}

/** Resolves the source of every required image. References take precedence over archives. */
export function resolveImages(input: CatalogueInput): Catalogue {
  const images: ResolvedImage[] = [];
  const findings: Finding[] = input.registry?.match(/:.*:/) ? [ipv6Registry(input.registry)] : [];
  for (const whole of input.needed) {
    const build = input.builds?.[whole.name];
    if (build) images.push(...builtImages(whole, build));
    const parts = build ? [] : partsOf(input, whole);
    for (const need of parts) {
      const resolved = resolve(input, need);
      const architecture = parts.length > 1 ? need.servers[0]?.arch : undefined;
      if (!("kind" in resolved)) findings.push(...resolved.findings);
      else images.push({ ...resolved, ...(architecture === undefined ? {} : { architecture }) });
    }
  }
  return { images, findings };
}

/** Returns one image for each architecture that runs a build. */
function builtImages({ name, servers }: NeededImage, build: ResolvedBuild): BuiltImage[] {
  const architectures = servers.length > 0 ? servers.map(({ arch }) => arch) : [build.architecture];
  const local = `consortium.invalid/${name
    .toLowerCase()
    .match(/[a-z0-9]+/g)
    ?.join("-")}`;
  const tagOf = (architecture: string) => {
    const release = build.releases?.[architecture];
    const id = release
      ? shortId(sha256(`${build.id} ${release.key} ${release.sha256 ?? release.location}`))
      : build.id;
    return `${id}-${architecture}`;
  };
  return [...new Set(architectures)].sort(byName).map((architecture) => ({
    kind: "built",
    name,
    reference: `${build.repository ?? local}:${tagOf(architecture)}`,
    servers: servers.filter(({ arch }) => arch === architecture).map((server) => server.name),
    architecture,
    build,
  }));
}

/** Returns references by image name, with one entry per architecture if the images differ. */
export function referencesByName(images: readonly ResolvedImage[]): Record<string, string> {
  return Object.fromEntries(
    images.map(({ name, reference, architecture }) => [
      architecture === undefined ? name : `${name} (${architecture})`,
      reference,
    ]),
  );
}

/** Splits a required image by server architecture if it comes from separate archives. */
function partsOf({ settings, byArchitecture = [] }: CatalogueInput, need: NeededImage): NeededImage[] {
  const own = byArchitecture.some(({ name }) => name === need.name);
  if (!own || referenceOf(settings, need.name) !== undefined) return [need];
  return [...new Set(need.servers.map(({ arch }) => arch))].sort(byName).map((arch) => ({
    ...need,
    servers: need.servers.filter((server) => server.arch === arch),
  }));
}

/**
 * Returns the tag of a loaded image. It contains the ID, so each image has a unique tag. The `.invalid` domain is
 * reserved (RFC 2606), so Docker can never pull a different image under this name.
 */
export function loadedTag(name: string, id: string): string {
  return `consortium.invalid/${repository(name)}:${shortId(id)}`;
}

/** Returns an image ID as `docker images` prints it: 12 hex digits. */
export function shortId(id: string): string {
  return id.replace("sha256:", "").slice(0, 12);
}

/**
 * Returns an image's repository name in the stack's registry. Docker requires lower case and treats a colon as the
 * start of a tag.
 */
export function repository(name: string): string {
  return name.toLowerCase().replaceAll(":", "-");
}

function referenceOf(settings: ImageSettings, name: string): string | undefined {
  return name.includes("@sha256:") ? name : settings.references[name];
}

function resolve(input: CatalogueInput, need: NeededImage): ResolvedImage | { findings: Finding[] } {
  const { name } = need;
  const servers = need.servers.map((server) => server.name);
  const reference = referenceOf(input.settings, name);
  if (reference !== undefined) return { kind: "reference", name, reference, servers };

  const own = input.byArchitecture?.find(
    (one) => one.name === name && need.servers.every(({ arch }) => arch === one.architecture),
  );
  const lookup = own?.lookup ?? input.archives[name];
  if (lookup?.kind !== "image") return { findings: [notFound(input.settings, name, lookup)] };
  const { image, path } = lookup;
  const findings = wrongArchitectures(need, image, path);
  if (findings.length > 0) return { findings };
  const { id, manifestDigest } = image;
  if (input.registry === undefined || need.isRegistry)
    return { kind: "loaded", name, reference: loadedTag(name, id), archive: path, id, servers };
  const pushed = `${input.registry}/${repository(name)}@${manifestDigest}`;
  return { kind: "registry", name, reference: pushed, archive: path, id, manifestDigest, servers };
}

/** An image reference cannot hold an IPv6 address in brackets (engine 20.10: "invalid reference format"). */
function ipv6Registry(address: string): ImageFinding {
  return {
    path: "images.registry.server",
    rule: "image-registry",
    severity: "error",
    message: "Docker cannot pull from a registry at an IPv6 address",
    found: address,
    allowed: "a server with an IPv4 address",
    remedy:
      "run the registry on a server with an IPv4 address, or omit images.registry to load images directly",
  };
}

/** Reports an image that has no usable archive. */
export function notFound(
  settings: ImageSettings,
  name: string,
  lookup: Exclude<ArchiveLookup, { kind: "image" }> | undefined,
): Finding {
  const orReference = `or pin the image by digest in images.references.${name}`;
  if (lookup?.kind === "unusable")
    return {
      path: "images.archives",
      rule: "image-archive",
      severity: "error",
      message: `the archive of image ${name} cannot be delivered: ${lookup.problem}`,
      found: lookup.path,
      remedy: lookup.remedy,
    };
  if (lookup?.alternative !== undefined)
    return {
      path: "images.archives",
      rule: "image-missing",
      severity: "error",
      message: `image ${name} exists only as a compressed archive`,
      found: lookup.alternative,
      allowed: basename(lookup.path),
      remedy: `unpack the archive with ${unpack(lookup.alternative)} > ${basename(lookup.path)}, ${orReference}`,
    };
  const directory = settings.archives;
  return {
    path: directory === undefined ? `images.references.${name}` : "images.archives",
    rule: "image-missing",
    severity: "error",
    message:
      directory === undefined
        ? `no source is configured for image ${name}`
        : `the archive of image ${name} is missing`,
    ...(lookup === undefined ? {} : { found: `no file ${lookup.path}` }),
    remedy:
      directory === undefined
        ? `set a reference by digest (registry/name@sha256:…), or put ${name}.tar (docker save) in a directory and set images.archives to it`
        : `create the archive with docker save -o ${name}.tar IMAGE, ${orReference}`,
  };
}

function unpack(file: string): string {
  return `${/gz$/.test(file) ? "gunzip" : /zst$/.test(file) ? "unzstd" : "unxz"} < ${file}`;
}

function wrongArchitectures(need: NeededImage, image: ArchiveImage, path: string): ImageFinding[] {
  return need.servers
    .filter(({ arch }) => arch !== image.architecture)
    .map(({ name, arch }) => ({
      path: `servers.${name}.arch`,
      rule: "image-architecture",
      severity: "error",
      message: `the archive of image ${need.name} is for ${image.architecture}, but server ${name} is ${arch}`,
      found: path,
      allowed: arch,
      remedy: `save the image for ${arch} (docker pull --platform linux/${arch} IMAGE, then docker save), or set a multi-platform image in images.references.${need.name}`,
    }));
}
