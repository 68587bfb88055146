import { RemoteImage } from "../../src/cli/images/remote-image.js";
import defaultImages from "../../src/config/default-images.json" with { type: "json" };
import { recommendedVersion, trialVersion } from "../../src/protocols/fisco/release.js";
import { publishedImage } from "../../src/topology/fabric/plan/versions.js";
import { releaseUrl } from "../../src/topology/fisco/plan/image.js";
import type { PublishedImage } from "../../src/topology/rules/rule.js";
import { debianBases } from "../lab/debian-base.js";
import { packageNames, packageVersion } from "../providers/build.js";
import { fetchUrl } from "../tools/download.js";
import { pulumiArchiveUrl, pulumiChecksumsUrl } from "./setup/pulumi-cli.js";

const architectures = ["amd64", "arm64"] as const;

/** Something that a default setting or the set-up downloads. */
export interface Download {
  readonly name: string;
  /** @throws Error if it does not exist */
  check(): Promise<unknown>;
}

/** Lists the default images and URLs. */
export async function defaultDownloads(): Promise<Download[]> {
  const images = Object.entries(defaultImages).flatMap(([name, image]): PublishedImage[] => {
    const minor = /^fabric-(\d.*)/.exec(name)?.[1];
    if (minor === undefined) return [{ image }];
    return ["fabric-orderer", "fabric-peer"].map((node) => publishedImage(node, minor));
  });
  const urls = [pulumiChecksumsUrl, pulumiArchiveUrl("x64"), pulumiArchiveUrl("arm64")];
  for (const arch of architectures) {
    urls.push(...[recommendedVersion, trialVersion, "2.9.1"].map((version) => releaseUrl(version, arch)));
    for (const name of packageNames) {
      const version = `v${await packageVersion(name)}`;
      urls.push(
        `https://github.com/pulumi/pulumi-${name}/releases/download/${version}/pulumi-resource-${name}-${version}-linux-${arch}.tar.gz`,
      );
    }
  }
  return [
    ...[...images, { image: debianBases.download }].map(imageDownload),
    ...urls.map((url) => ({ name: url, check: () => fetchUrl("HEAD", url) })),
  ];
}

/** An image exists if its index has each architecture that the planner allows for it. */
export function imageDownload({ image, architectures: expected = architectures }: PublishedImage): Download {
  return {
    name: image,
    async check() {
      const { manifests } = await new RemoteImage(image, { login: async () => undefined }).resolve();
      const missing = expected.filter((arch) => !manifests.has(arch));
      if (missing.length > 0) throw new Error(`no image for ${missing.join(" and ")}`);
    },
  };
}
