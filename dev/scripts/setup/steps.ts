import { readStackFile } from "../../../src/config/load.js";
import { stackSchema } from "../../../src/config/schema.js";
import { requiredImages } from "../../../src/topology/images/sources.js";
import { ensureHostImage } from "../../lab/host-image.js";
import { ensureImages, pullOrBuildImages } from "../../lab/images/build.js";
import { ensureWefePackage } from "../../lab/wefe-package/build.js";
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
import type { Demo } from "../demos.js";
import { projectOf } from "../demos.js";
import { ensurePassphrase } from "./passphrase.js";
import { ensurePlugins, type PluginChoice } from "./plugins.js";
import { ensureProgramsBundle } from "./programs-bundle.js";
import { ensurePulumi } from "./pulumi-cli.js";
import type { Step } from "./step.js";

/** Returns all set-up steps, each after the steps that it needs. */
export function allSteps(plugins: PluginChoice): Step[] {
  return [
    { id: "engine", title: "Docker engine", group: "engine", purposes: ["engine"], run: ensureEngine },
    { id: "passphrase", title: "passphrase and state directory", group: "tools", run: ensurePassphrase },
    { id: "pulumi", title: "Pulumi CLI", group: "tools", purposes: ["download", "go"], run: ensurePulumi },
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
      purposes: ["go", "tests"],
      run: async (onLine) => ({ outcome: await ensureGoTools(fabricTools, onLine), detail: fabricVersion }),
    },
    {
      id: "registry",
      title: "image registry",
      group: "tools",
      // Only one small build runs at a time, to limit memory use.
      needs: ["fabric"],
      run: async (onLine) => ({
        outcome: await ensureGoTools(registryTool, onLine),
        detail: registryVersion,
      }),
    },
    {
      id: "actionlint",
      title: "workflow linter",
      group: "tools",
      needs: ["registry"],
      run: async (onLine) => ({
        outcome: await ensureGoTools(actionlintTool, onLine),
        detail: actionlintVersion,
      }),
    },
    {
      id: "images",
      title: "lab images",
      group: "images",
      purposes: ["images", "java"],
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
      purposes: ["hosts"],
      needs: ["engine"],
      async run(onLine) {
        const { reference, found } = await ensureHostImage(onLine);
        return { outcome: found ? "present" : "created", detail: reference };
      },
    },
  ];
}

/** Returns the steps that a demo needs. Its stack file determines the images. */
export function demoSteps(demo: Demo, plugins: PluginChoice): Step[] {
  const shared = [
    "engine",
    "passphrase",
    "pulumi",
    "plugins",
    "bundle",
    ...(demo.hosts.length > 0 ? ["host-image"] : []),
  ];
  const images: Step = {
    id: "images",
    title: "images",
    group: "images",
    purposes: ["go", "images", ...demo.purposes],
    needs: ["engine"],
    async run(onLine) {
      if (demo.images === "vendor package") {
        await ensureWefePackage(onLine);
        return { outcome: "present", detail: "the package fixture" };
      }
      const { pulled, built } = await pullOrBuildImages(demoImages(demo), onLine);
      const changes = [...pulled.map((name) => `${name} (pulled)`), ...built];
      return { outcome: changes.length === 0 ? "present" : "created", detail: changes.join(" ") };
    },
  };
  return [...allSteps(plugins).filter(({ id }) => shared.includes(id)), images];
}

/** Returns the images of a demo's stack file, with the published images that may replace the lab's. */
export function demoImages({ stack, images }: Demo) {
  const settings = stackSchema.parse(readStackFile(`${projectOf(stack)}/Pulumi.${stack}.yaml`).raw);
  return requiredImages({ ...settings, servers: {} }).map(({ name, published }) => ({
    name,
    published: images === "published" || name === "registry" ? published?.image : undefined,
  }));
}
