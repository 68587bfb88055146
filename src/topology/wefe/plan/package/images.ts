import type { Finding } from "../../../../config/findings.js";
import type { VendorArchive } from "../../../plan/images/archive-image.js";
import { imageName, sameImage } from "../../../plan/images/reference.js";
import { byName } from "../../../plan/names.js";
import { keyFinding, type PackageProblem, type PackageRule, packageFinding } from "./findings.js";
import type { SourceLocation } from "./types.js";

/** Architectures as Go names them. */
type Architecture = "amd64" | "arm64";

/** An image that the package's services run, with the architectures of their servers. */
export interface NeededVendorImage {
  /** The image reference from the Compose file, not normalised. */
  readonly reference: string;
  /** One of the services that run the image. `place` is the location of that service's definition. */
  readonly service: string;
  readonly place: SourceLocation;
  readonly architectures: readonly Architecture[];
}

/** Reports an archive without any image for its architecture. Mixed archives are validated per image. */
export function archiveArchitectureFindings({ path, arch, images }: VendorArchive): Finding[] {
  const others = [...new Set(images.map(({ architecture }) => architecture))].sort(byName);
  if (images.length === 0 || others.includes(arch)) return [];
  const problem = {
    message: `the archive ${path} holds no image for ${arch}`,
    found: `${images.length} images for ${others.join(" and ")}: ${formatTags(images.flatMap(({ tags }) => tags))}`,
    allowed: `images for ${arch}`,
    remedy: `get the vendor's archive for ${arch}, or list this archive under ${others.join(" or ")}`,
  };
  return [packageFinding("package-image-architecture", problem, `wefe.package.images.${arch}`)];
}

/** Formats the first three tags. */
function formatTags(tags: readonly string[]): string {
  return tags.length > 3 ? `${tags.slice(0, 3).join(", ")} …` : tags.join(", ");
}

/** Reports each required image that the archives do not provide for a required architecture. */
export function vendorImageFindings(
  needed: readonly NeededVendorImage[],
  archives: readonly VendorArchive[],
): Finding[] {
  return needed.flatMap((need) =>
    need.architectures.flatMap((arch) => checkImage(need, arch, archives) ?? []),
  );
}

function checkImage(
  need: NeededVendorImage,
  arch: Architecture,
  archives: readonly VendorArchive[],
): Finding | undefined {
  const { reference } = need;
  const all = archives.flatMap(({ path, arch, images }) =>
    images.map((image) => ({ path, listed: arch, image })),
  );
  const named = all.filter(({ image }) => image.tags.some((tag) => sameImage(tag, reference)));
  const listed = named.filter((one) => one.listed === arch);
  // One archive may have an image for several architectures under one name.
  const fitting = listed.filter(({ image }) => image.architecture === arch);
  const here = fitting.length > 0 ? fitting : listed;
  const [first] = here;
  const tags = all.flatMap(({ image }) => image.tags);
  if (first === undefined) return missing(need, arch, tags, named[0]?.listed);
  const other = here.find(({ image }) => image.id !== first.image.id);
  if (other !== undefined)
    return imageFinding("package-image-twice", need, {
      message: `two archives for ${arch} contain different images named ${reference}`,
      found: `${first.path} has ${first.image.id}, ${other.path} has ${other.image.id}`,
      remedy: "remove one of the archives from wefe.package.images",
    });
  if (first.image.architecture !== arch)
    return imageFinding("package-image-architecture", need, {
      message: `the image ${reference} is for ${first.image.architecture}`,
      found: `${first.path}, which is listed for ${arch}`,
      allowed: arch,
      remedy: `get the vendor's archive for ${arch}, or list this archive under ${first.image.architecture}`,
    });
  return undefined;
}

function missing(
  need: NeededVendorImage,
  arch: Architecture,
  tags: readonly string[],
  elsewhere: Architecture | undefined,
): Finding {
  const desired = imageName(need.reference)?.path;
  const near = [...new Set(tags.filter((tag) => imageName(tag)?.path === desired))].sort(byName);
  const otherTags = near.length > 0 ? `other tags: ${near.join(", ")}` : undefined;
  const found = elsewhere === undefined ? otherTags : `only among the archives for ${elsewhere}`;
  return imageFinding("package-image-missing", need, {
    message: `no archive for ${arch} holds the image ${need.reference}`,
    ...(found === undefined ? {} : { found }),
    remedy: `add an archive that contains the image to wefe.package.images.${arch} (docker save -o FILE ${need.reference})`,
  });
}

function imageFinding(rule: PackageRule, need: NeededVendorImage, problem: PackageProblem): Finding {
  return keyFinding(rule, need.place, `services.${need.service}.image`, problem);
}
