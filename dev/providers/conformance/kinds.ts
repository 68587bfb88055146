import { join } from "node:path";
import { buildPlugins, type packageNames, packageVersion } from "../build.js";
import { type RunningPlugin, startPlugin } from "./binary.js";
import type { PluginKind } from "./case.js";

const official = process.env.CONSORTIUM_OFFICIAL_PLUGINS;

/** The plugin kinds to test. The official providers are included only if CONSORTIUM_OFFICIAL_PLUGINS is set. */
export const kinds: readonly PluginKind[] = official === undefined ? ["fallback"] : ["fallback", "official"];

/** Returns a directory laid out like `$PULUMI_HOME/plugins`. Builds the fallback providers into `work`. */
export async function preparePlugins(kind: PluginKind, work: string): Promise<string> {
  if (kind === "official") return official ?? "";
  const folder = join(work, "plugins");
  await buildPlugins(folder);
  return folder;
}

/** Starts the plugin of a package. */
export async function startPackage(
  folder: string,
  name: (typeof packageNames)[number],
  environment: Readonly<Record<string, string>>,
): Promise<RunningPlugin> {
  const version = await packageVersion(name);
  return startPlugin(join(folder, `resource-${name}-v${version}`, `pulumi-resource-${name}`), environment);
}
