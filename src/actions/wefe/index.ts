import { packageRoot } from "../../topology/wefe/plan/package/root.js";
import type { NetworkActions } from "../network-type.js";
import { checkVendor } from "./check-vendor.js";
import { removeAnyRunCommand, uploadName } from "./upload/scripts.js";

/** The actions of a WeFe network. */
export const wefeActions = {
  preflight: checkVendor,
  removeUploads: (stack, root) =>
    removeAnyRunCommand({ stack, name: uploadName, root: `${root}${packageRoot}` }, root),
  actions: {
    "upload-files": async () => (await import("./upload/upload.js")).uploadFilesAction,
    "remove-files": async () => (await import("./upload/upload.js")).removeFiles,
    "wefe:RootOrganization": async () => (await import("./root-organization.js")).rootOrganization,
  },
} satisfies NetworkActions;
