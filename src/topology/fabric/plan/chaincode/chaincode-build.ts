import type { ChaincodeSettings } from "../../../../config/fabric/schema.js";
import type { Path } from "../../../../config/findings.js";
import type { ImageBuild } from "../../../plan/images/build.js";
import { type RequiredImage, referenced } from "../../../rules/rule.js";
import { recipeFor } from "./recipes.js";

/** A chaincode with its place in the stack file. */
export interface NamedChaincode {
  readonly channel: string;
  readonly name: string;
  /** Whether it is the definition under `next`. */
  readonly isNext?: boolean;
}

/** Returns the name of a chaincode's image in the catalogue. */
export function chaincodeImage(
  { channel, name, isNext }: NamedChaincode,
  { image }: ChaincodeSettings,
): string {
  return image ?? `${name}${isNext ? ".next" : ""}.${channel}`;
}

/** Returns the type of the stack's own recipe that builds a chaincode, if one does. */
export function recipeTypeOf({ build }: ChaincodeSettings) {
  return build?.dockerfile === undefined ? build?.type : undefined;
}

/** Returns the minimum default memory limit of a chaincode's containers. The tiers are sized for Go. */
export function minimumMemoryMiB(settings: ChaincodeSettings): number {
  return { go: 0, node: 256, maven: 512, gradle: 512 }[recipeTypeOf(settings) ?? "go"];
}

/** A server's nodes must keep running during a build. Other machines have limits only if the stack file sets one. */
function buildLimits({ build }: ChaincodeSettings): ImageBuild["limits"] {
  if ((build?.server ?? build?.memory ?? build?.cpuLimit) === undefined) return undefined;
  return { memoryBytes: build?.memory ?? 2 * 1024 ** 3, cpus: build?.cpuLimit ?? 1 };
}

/** Returns a chaincode's image, and the base images of its build. */
export function chaincodeImages(chaincode: NamedChaincode, settings: ChaincodeSettings): RequiredImage[] {
  const { image, path: directory, build, detected } = settings;
  const at = (key: string): Path => [
    "fabric",
    "channels",
    chaincode.channel,
    "chaincodes",
    chaincode.name,
    ...(chaincode.isNext ? ["next"] : []),
    key,
  ];
  const own = { name: chaincodeImage(chaincode, settings), byContent: true } as const;
  if (image !== undefined) return [{ ...own, path: at("image") }];
  if (directory === undefined) return [];
  const { dockerfile: text = "", bases = {} } = detected ? recipeFor(detected) : {};
  const { dockerfile: file, args = {}, network, server, repository, architecture = "amd64" } = build ?? {};
  const context = {
    directory,
    dockerfile: file === undefined ? { text } : { file },
    ...(detected && {
      root: detected.root,
      modules: detected.units
        .flatMap(({ modules }) => modules)
        .map((one) => ({
          directory: one.directory,
          // Without a build script, `dist` is the source.
          ignore: one.scripts?.includes("build") ? ["dist", "*.tsbuildinfo"] : [],
        })),
      manifests: detected.units.flatMap(({ manifests }) => manifests),
    }),
    ignore: detected?.ignore ?? (file === undefined ? ["**/node_modules"] : []),
    // The indexes are part of the package, so they must be part of the build's identity.
    include: ["META-INF"],
  };
  const names = Object.fromEntries(Object.entries(bases).map(([argument, { name }]) => [argument, name]));
  const limits = buildLimits(settings);
  return [
    {
      ...own,
      path: at("path"),
      build: { context, bases: names, args, network, server, limits, repository, architecture },
    },
    ...Object.values(bases).map(({ name, ...published }) => referenced(name, published)),
  ];
}

/** A file of a chaincode's package, as it is in the source. */
export interface IndexFile {
  /** Starts with `META-INF/statedb/`. */
  readonly name: string;
  readonly content: Uint8Array;
}

/** A file of a chaincode's source that holds a secret. */
export interface PrivateFile {
  /** Relative to the chaincode's `path`. */
  readonly name: string;
  /** Such as `a private key`. */
  readonly kind: string;
}

declare module "../../../plan/context.js" {
  interface Packages {
    /** The index files in the sources of chaincodes, by image name. */
    readonly chaincodeIndexes?: Readonly<Record<string, readonly IndexFile[]>>;
    /** The private files that the builds would receive, by image name. */
    readonly privateFiles?: Readonly<Record<string, readonly PrivateFile[]>>;
  }
}
