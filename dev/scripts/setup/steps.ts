import defaultImages from "../../../src/config/default-images.json" with { type: "json" };
import { readStackFile } from "../../../src/config/load.js";
import { stackSchema } from "../../../src/config/schema.js";
import { requiredImages } from "../../../src/topology/plan/images/sources.js";
import { debianBases } from "../../lab/debian-base.js";
import { buildHostImage, findHostImage } from "../../lab/host-image.js";
import { type DemoImage, ensureDemoImages, ensureImages } from "../../lab/images/build.js";
import { imageGroups } from "../../lab/images/catalog.js";
import { packWefePackage } from "../../lab/wefe-package/build.js";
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
import type { Source } from "../../tools/source.js";
import type { Demo } from "../demos.js";
import { projectOf } from "../demos.js";
import { ensurePassphrase } from "./passphrase.js";
import { ensurePlugins, type PluginKind } from "./plugins.js";
import { ensureProgramsBundle } from "./programs-bundle.js";
import { ensurePulumi } from "./pulumi-cli.js";
import type { Step } from "./step.js";

/** What the set-up has decided before its first step. */
export interface Choices {
  readonly source: Source;
  readonly plugins: PluginKind;
}

/** Returns all set-up steps, each after the steps that it needs. */
export function allSteps({ source, plugins }: Choices): Step[] {
  return [
    { id: "engine", title: "Docker engine", group: "engine", purposes: ["engine"], run: ensureEngine },
    { id: "passphrase", title: "passphrase and state directory", group: "tools", run: ensurePassphrase },
    {
      id: "pulumi",
      title: "Pulumi CLI",
      group: "tools",
      purposes: [source === "download" ? "archives" : "go"],
      run: (onLine) => ensurePulumi(source, onLine),
    },
    {
      id: "plugins",
      title: "provider plugins",
      group: "plugins",
      needs: ["pulumi"],
      run: (onLine) => ensurePlugins(plugins, onLine),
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
      id: "host-image",
      title: "lab host image",
      group: "images",
      purposes: source === "download" ? [] : ["debootstrap", "archives"],
      needs: ["engine"],
      async run(onLine) {
        const found = await findHostImage();
        const isUsable = found.base === debianBases.download || found.base === debianBases[source];
        const { reference, base } = isUsable ? found : await buildHostImage(source, onLine);
        return { outcome: isUsable ? "present" : "created", detail: `${reference}, on ${base}` };
      },
    },
    {
      id: "images",
      title: "lab images",
      group: "images",
      purposes: ["java"],
      // apt runs in the host image.
      needs: ["fabric", "registry", "host-image"],
      async run(onLine) {
        const built = await ensureImages("fabric", onLine);
        return { outcome: built.length === 0 ? "present" : "created", detail: built.join(" ") };
      },
    },
  ];
}

/** Returns the steps that a demo needs. Its stack file determines the images. */
export function demoSteps(demo: Demo, choices: Choices): Step[] {
  const shared = ["engine", "passphrase", "pulumi", "plugins", "bundle", "host-image"];
  const { source } = choices;
  const images: Step = {
    id: "images",
    title: "images",
    group: "images",
    purposes: demo.purposes.filter((purpose) => source === "build" || purpose !== "java"),
    needs: ["engine", "host-image"],
    async run(onLine) {
      const { changed, origins } = await ensureDemoImages(demoImages(demo), source, onLine);
      if (demo.images === "vendor package") await packWefePackage(onLine);
      return { outcome: changed ? "created" : "present", detail: origins.join(", ") };
    },
  };
  return [...allSteps(choices).filter(({ id }) => shared.includes(id)), images];
}

/** Returns the images of a demo, with the published images that replace the lab's if downloads work. */
export function demoImages({ stack, images }: Demo): DemoImage[] {
  if (images === "vendor package")
    return imageGroups.wefe.map(({ name }) => ({
      name,
      published: name === "registry" ? defaultImages.registry : undefined,
    }));
  const settings = stackSchema.parse(readStackFile(`${projectOf(stack)}/Pulumi.${stack}.yaml`).raw);
  return requiredImages({ ...settings, servers: {} }).map(({ name, published }) => ({
    name,
    published: images === "published" || name === "registry" ? published?.image : undefined,
  }));
}
