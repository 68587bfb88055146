import { cachePath } from "../../src/runtime/checkout.js";

/** Directory of the local file backend. Each further lab (`CONSORTIUM_LAB`) has its own. */
export const stateFolder: string = cachePath(["state", process.env.CONSORTIUM_LAB].filter(Boolean).join("-"));
/** Passphrase for the secrets of stacks in that backend. */
export const passphraseFile: string = cachePath("passphrase");
/** This checkout's `PULUMI_HOME` (plugins and credentials), which is separate from the user's own. */
export const pulumiHome: string = cachePath("pulumi");

/** Returns the variables to add to `process.env` for the Pulumi CLI and the checkout's tools. */
export function toolEnvironment(): Record<string, string> {
  return {
    PATH: [cachePath("tools", "bin"), process.env.PATH ?? "/usr/local/bin:/usr/bin:/bin"].join(":"),
    PULUMI_HOME: pulumiHome,
    PULUMI_BACKEND_URL: `file://${stateFolder}`,
    PULUMI_CONFIG_PASSPHRASE_FILE: passphraseFile,
    // The Pulumi SDK would connect to the engine through `http_proxy`.
    no_grpc_proxy: ["127.0.0.1", process.env.no_proxy].filter(Boolean).join(","),
    PULUMI_SKIP_UPDATE_CHECK: "true",
    // Load plugins only from PULUMI_HOME and the CLI's directory, never from the PATH.
    PULUMI_IGNORE_AMBIENT_PLUGINS: "true",
  };
}
