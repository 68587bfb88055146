import { ensureHostImage } from "../../lab/host-image.js";
import { ensureImages } from "../../lab/images/build.js";
import { ensureEngine } from "../../tools/engine.js";
import {
  actionlintTool,
  actionlintVersion,
  ensureGoTools,
  fabricTools,
  fabricVersion,
  registryTool,
  registryVersion,
} from "../../tools/go-tools.js";
import { ensurePassphrase } from "./passphrase.js";
import { ensurePlugins, type PluginChoice } from "./plugins.js";
import { ensureProgramsBundle } from "./programs-bundle.js";
import { ensurePulumi } from "./pulumi-cli.js";
import type { Group, Step } from "./step.js";

import { ensurePackages } from "./system-packages.js";

/** Returns all set-up steps in order. `packagesFor` lists the groups whose system packages are checked. */
export function allSteps(packagesFor: readonly Group[], plugins: PluginChoice): Step[] {
  return [
    {
      id: "packages",
      title: "system packages",
      group: "any",
      run: (onLine) => ensurePackages(packagesFor, onLine),
    },
    { id: "engine", title: "Docker engine", group: "engine", run: ensureEngine },
    { id: "passphrase", title: "passphrase and state directory", group: "tools", run: ensurePassphrase },
    { id: "pulumi", title: "Pulumi CLI", group: "tools", run: ensurePulumi },
    {
      id: "plugins",
      title: "provider plugins",
      group: "plugins",
      needs: ["pulumi"],
      run: () => ensurePlugins(plugins),
    },
    { id: "bundle", title: "program bundle", group: "plugins", run: ensureProgramsBundle },
    {
      id: "fabric",
      title: "Fabric binaries",
      group: "tools",
      run: async (onLine) => ({ outcome: await ensureGoTools(fabricTools, onLine), detail: fabricVersion }),
    },
    {
      id: "registry",
      title: "image registry",
      group: "tools",
      run: async (onLine) => ({
        outcome: await ensureGoTools(registryTool, onLine),
        detail: registryVersion,
      }),
    },
    {
      id: "actionlint",
      title: "workflow linter",
      group: "tools",
      run: async (onLine) => ({
        outcome: await ensureGoTools(actionlintTool, onLine),
        detail: actionlintVersion,
      }),
    },
    {
      id: "images",
      title: "lab images",
      group: "images",
      needs: ["fabric", "registry"],
      async run(onLine) {
        const built = await ensureImages("fabric", onLine);
        return { outcome: built.length === 0 ? "present" : "created", detail: built.join(" ") };
      },
    },
    {
      id: "host-image",
      title: "lab host image",
      group: "images",
      needs: ["engine"],
      async run(onLine) {
        const { reference, found } = await ensureHostImage(onLine);
        return { outcome: found ? "present" : "created", detail: reference };
      },
    },
  ];
}
