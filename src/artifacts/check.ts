import type { LoadedStack } from "../config/load.js";
import type { PackageDepth, Packages } from "../topology/plan/context.js";
import { type CheckedStack, checkStack } from "../topology/rules/check.js";
import { readMirrorCa, readReceiverCa } from "./ca-files.js";
import { readers } from "./networks.js";

/**
 * Validates a loaded stack like {@link checkStack}, including the vendor packages that it references. Reads the
 * packages from the local machine.
 * @param directory the project directory, to which package paths are relative
 * @param depth whether to also read the image archives, which are many gigabytes and only needed for image delivery
 * @param deployed image IDs and network history. Omit them to get a plan that is independent of the state and of
 * locally built images
 */
export async function checkWithPackages(
  loaded: LoadedStack,
  directory: string,
  depth: PackageDepth,
  deployed: Packages = {},
): Promise<CheckedStack & { readonly packages: Packages }> {
  // An assumed value may be a path.
  const settings = loaded.assumed.length === 0 ? loaded.settings : undefined;
  const read = settings
    ? await Promise.all(readers.map((reader) => reader.read(settings, directory, depth, deployed)))
    : [];
  const found = [
    ...read,
    settings && readMirrorCa(settings.images, directory),
    settings && readReceiverCa(settings, directory),
  ].filter((one) => one !== undefined);
  const packages: Packages = Object.assign(
    { imageIds: {}, ...deployed },
    ...found.map((one) => one.packages),
  );
  const findings = [...loaded.findings, ...found.flatMap((one) => one.findings)];
  return { ...checkStack({ ...loaded, findings }, packages), packages };
}
