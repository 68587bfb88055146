import { join } from "node:path";
import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { ensureBackupTools, resticVersion } from "../../../tools/backup.js";
import { baseEntries } from "../base.js";
import { debianParts } from "../debian.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { fileEntry } from "../layer.js";

/** conda-forge's restic with BusyBox. Like the published image, it has a shell and OpenSSH's client. It has no CA bundle. */
export const restic: LabImage = {
  name: "restic",
  version: resticVersion,
  inputs: [checkoutPath("dev", "lab", "images", "restic"), checkoutPath("dev", "lab", "images", "base.ts")],
  async content(onLine) {
    return {
      config: {
        env: [searchPath],
        entrypoint: ["/usr/bin/restic"],
        command: [],
        labels: originLabels("restic", resticVersion, "conda-forge"),
      },
      layers: [
        await baseEntries(),
        (await debianParts(["openssh-client"], onLine)).entries,
        [await fileEntry("/usr/bin/restic", join(await ensureBackupTools(onLine), "restic"))],
      ],
    };
  },
};
