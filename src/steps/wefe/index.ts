import type { NetworkSteps } from "../network-type.js";
import { checkVendor } from "./check-vendor.js";

/** The steps of a WeFe network. */
export const wefeSteps: NetworkSteps = {
  preflight: checkVendor,
  steps: {
    "place-files": async () => (await import("./place/upload.js")).uploadFilesStep,
    "remove-files": async () => (await import("./place/upload.js")).removeFiles,
    "wefe-root-organization": async () => (await import("./root-organization.js")).rootOrganization,
  },
};
