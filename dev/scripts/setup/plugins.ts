import { mkdir, readFile, writeFile } from "node:fs/promises";
import { z } from "zod";
import { cachePath, checkoutPath } from "../../../src/cli/checkout.js";
import { buildPlugins, installPlugins, packageNames } from "../../providers/build.js";
import { readCacheKey, writeCacheKey } from "../../tools/cache-key.js";
import { computeChecksum } from "../../tools/checksum.js";
import { pulumiHome, toolEnvironment } from "../../tools/environment.js";
import { toolFolder } from "../../tools/go-tools.js";
import { canReachPlugins, installOfficialPlugins } from "./official.js";
import { hasLanguageHost } from "./pulumi-cli.js";

const record = z.strictObject({ kind: z.enum(["official", "fallback"]) });
/** The source of the installed provider plugins. */
export type PluginKind = z.infer<typeof record>["kind"];

/** The requested source. `any` prefers the official plugins if they are available. */
export type PluginChoice = PluginKind | "any";

const recordFile = cachePath("plugins", "kind.json");

/** Installs provider plugins that match the SDK versions into the checkout's PULUMI_HOME. */
export async function ensurePlugins(
  requested: PluginChoice,
): Promise<{ readonly outcome: "present" | "created"; readonly detail: string }> {
  const sources = [
    "dev/providers",
    "src/runtime",
    "src/actions/parent.ts",
    "src/topology/kubernetes/as-applied.ts",
    "package-lock.json",
  ];
  const inputs = await computeChecksum(sources.map((name) => checkoutPath(name)));
  const installed = await installedKind();
  if (
    installed &&
    (requested === "any" || requested === installed) &&
    (await readCacheKey("plugins")) === `${installed} ${inputs}`
  ) {
    return { outcome: "present", detail: installed };
  }
  const kind = await install(requested === "any" && installed ? installed : requested);
  await mkdir(cachePath("plugins"), { recursive: true });
  await writeFile(recordFile, `${JSON.stringify({ kind })}\n`);
  await writeCacheKey("plugins", `${kind} ${inputs}`);
  return { outcome: "created", detail: kind };
}

async function install(requested: PluginChoice): Promise<PluginKind> {
  // The CLI retries five times with pauses, so `any` first checks that the host is reachable.
  const attempt = requested === "official" || (requested === "any" && (await canReachPlugins()));
  const official = attempt && (await installOfficialPlugins(await pluginVersions(), toolEnvironment()));
  if (!official && requested === "official") {
    throw new Error(
      "the official plugins cannot be downloaded here. Run: npm run setup -- --plugins fallback",
    );
  }
  // An official CLI includes its language host. Only a CLI built from source needs the fallback language host.
  const ownHost = !(await hasLanguageHost());
  if (!official || ownHost) {
    const built = await buildPlugins(cachePath("plugins"));
    const pulumiDirectory = ownHost ? toolFolder : cachePath("plugins", "unused");
    await installPlugins(
      { ...built, providers: official ? [] : built.providers },
      { pulumiHome, pulumiDirectory },
    );
  }
  return official ? "official" : "fallback";
}

/** Returns the plugin versions that the SDKs require, from package.json. */
async function pluginVersions(): Promise<Record<string, string>> {
  const text = await readFile(checkoutPath("package.json"), "utf8");
  const { dependencies } = z
    .object({ dependencies: z.record(z.string(), z.string()) })
    .parse(JSON.parse(text));
  return Object.fromEntries(packageNames.map((name) => [name, dependencies[`@pulumi/${name}`] ?? ""]));
}

/** Returns the plugin kind that the last set-up recorded, or undefined if the set-up has never run. */
async function installedKind(): Promise<PluginKind | undefined> {
  const text = await readFile(recordFile, "utf8").catch(() => undefined);
  if (text === undefined) return undefined;
  const parsed = record.safeParse(JSON.parse(text));
  return parsed.success ? parsed.data.kind : undefined;
}
