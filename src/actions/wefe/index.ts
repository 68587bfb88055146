import type { NetworkActions } from "../network-type.js";
import { checkVendor } from "./check-vendor.js";

/** The actions of a WeFe network. */
export const wefeActions = {
  preflight: checkVendor,
  actions: {
    "upload-files": async () => (await import("./upload/upload.js")).uploadFilesStep,
    "remove-files": async () => (await import("./upload/upload.js")).removeFiles,
    "wefe:RootOrganization": async () => (await import("./root-organization.js")).rootOrganization,
  },
} satisfies NetworkActions;
