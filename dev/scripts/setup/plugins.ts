import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";
import { buildPlugins, installPlugins, packageNames, packageVersion } from "../../providers/build.js";
import { readCacheKey, writeCacheKey } from "../../tools/cache-key.js";
import { computeChecksum } from "../../tools/checksum.js";
import { orBuild, withRetries } from "../../tools/download.js";
import { pulumiHome, toolEnvironment } from "../../tools/environment.js";
import { toolFolder } from "../../tools/go-tools.js";
import type { Source } from "../../tools/source.js";
import { hasOfficialCli } from "./pulumi-cli.js";
import type { StepOutcome } from "./step.js";

export const pluginKinds = ["official", "fallback"] as const;
/** The origin of the provider plugins. */
export type PluginKind = (typeof pluginKinds)[number];

/**
 * Chooses the kind of providers. It is fixed while a stack exists, because the two kinds store different states.
 * @throws Error if `requested` would change it
 */
export function choosePlugins({
  requested,
  source,
  installed,
  stacks,
}: {
  readonly requested: PluginKind | undefined;
  readonly source: Source;
  readonly installed: PluginKind | undefined;
  readonly stacks: readonly string[];
}): PluginKind {
  if (installed === undefined || stacks.length === 0)
    return requested ?? (source === "download" ? "official" : (installed ?? "fallback"));
  if (requested === undefined || requested === installed) return installed;
  throw new Error(
    `--plugins ${requested}: stack ${stacks[0]} was created with the ${installed} providers. Destroy it first, for a demo with: npm run demo -- down`,
  );
}

/** Returns the kind of the last complete installation. */
export async function installedPlugins(): Promise<PluginKind | undefined> {
  const key = await readCacheKey("plugins");
  return pluginKinds.find((kind) => key?.startsWith(`${kind} `));
}

/** Installs provider plugins that match the SDK versions into the checkout's PULUMI_HOME. */
export async function ensurePlugins(kind: PluginKind, onLine: (line: string) => void): Promise<StepOutcome> {
  const sources = [
    "dev/providers",
    "src/runtime",
    "src/actions/parent.ts",
    "src/topology/plan/kubernetes/as-applied.ts",
    "package-lock.json",
  ];
  const hasLanguageHost = await hasOfficialCli();
  const key = `${kind} ${await computeChecksum(
    sources.map((name) => checkoutPath(name)),
    [String(hasLanguageHost)],
  )}`;
  const before = await readCacheKey("plugins");
  if (before === key && (await hasAllPlugins())) return { outcome: "present", detail: kind };
  // Pulumi takes any existing directory for an installed plugin. After a failure, the plugins so far are kept.
  if (!before?.startsWith(kind)) {
    await rm(join(pulumiHome, "plugins"), { recursive: true, force: true });
    await writeCacheKey("plugins", `${kind}-incomplete`);
  }
  if (kind === "official") await installOfficial(onLine);
  if (kind === "fallback" || !hasLanguageHost) {
    const built = await buildPlugins(cachePath("plugins"));
    await installPlugins(
      { ...built, providers: kind === "fallback" ? built.providers : [] },
      { pulumiHome, pulumiDirectory: hasLanguageHost ? cachePath("plugins", "unused") : toolFolder },
    );
  }
  await writeCacheKey("plugins", key);
  return { outcome: "created", detail: kind };
}

async function hasAllPlugins(): Promise<boolean> {
  const names = await readdir(join(pulumiHome, "plugins")).catch((): string[] => []);
  const expected = packageNames.map(async (name) => `resource-${name}-v${await packageVersion(name)}`);
  return (await Promise.all(expected)).every((name) => names.includes(name));
}

async function installOfficial(onLine: (line: string) => void): Promise<void> {
  for (const name of packageNames) {
    const install = ["pulumi", "plugin", "install", "resource", name, await packageVersion(name)] as const;
    await withRetries(
      () => run(install, { env: toolEnvironment(), onLine, timeoutSeconds: 900 }),
      (message) =>
        `${/rate limit/i.test(message) ? "Set GITHUB_TOKEN or wait" : "Check HTTPS_PROXY"}, and run the command again.\n${orBuild}`,
      onLine,
    );
  }
}
