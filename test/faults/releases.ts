import { existsSync } from "node:fs";
import type { LabImage } from "../../dev/lab/images/image.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import type { MinorVersion } from "../../src/topology/fabric/plan/versions.js";
import { type Edit, useArchives } from "./edits.js";

/** The directory of each Fabric version's archives, relative to the checkout. The set-up builds only 2.5. */
export const fabricArchives: Readonly<Record<MinorVersion, string>> = {
  "2.4": ".cache/images/fabric-2.4",
  "2.5": ".cache/images",
  "3.1": ".cache/images/fabric-3.1",
};

/** Returns how to build the images of the first version that lacks them. */
export function missingFabricImages(...versions: readonly MinorVersion[]): string | undefined {
  const missing = versions.find((version) => !existsSync(checkoutPath(fabricArchives[version])));
  return missing && `build the Fabric ${missing} images: npm run lab -- images --fabric-programs FOLDER`;
}

export const useFabric =
  (version: MinorVersion, archives = fabricArchives[version]): Edit =>
  (config) => {
    config["consortium:fabric"].version = version;
    useArchives(config, archives);
  };

/** Returns an image whose node exits at its start, because this variable names a missing MSP directory. */
export function withoutMsp(image: LabImage, variable: string): LabImage {
  return {
    ...image,
    version: "broken",
    async content(onLine) {
      const { config, layers } = await image.content(onLine);
      return { layers, config: { ...config, entrypoint: ["env", `${variable}=/nowhere`] } };
    },
  };
}

/** The path of the previous release of this package. */
export const previousArchive: string | undefined = process.env.CONSORTIUM_PREVIOUS_ARCHIVE;
