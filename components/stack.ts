import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, resolve } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { checkWithPackages } from "../src/artifacts/check.js";
import { readImageById } from "../src/artifacts/images/archive.js";
import { findArchives } from "../src/artifacts/images/find.js";
import { type ImageIds, readImageIds } from "../src/artifacts/images/ids.js";
import { valueAt } from "../src/config/errors/issues.js";
import type { Finding } from "../src/config/findings.js";
import {
  ConfigurationError,
  type LoadedSettings,
  type LoadedStack,
  loadStack,
  readStackFile,
  throwOnErrors,
} from "../src/config/load.js";
import { locate } from "../src/config/servers.js";
import { readYaml } from "../src/config/yaml/yaml-file.js";
import { requireFormat, StatusError } from "../src/state/records.js";
import type { StoredResource } from "../src/state/stored-resource.js";
import type { MirrorCa, Packages } from "../src/topology/context.js";
import {
  type DeploymentRecord,
  deployedIdentities,
  networkHistory,
  plannedIdentities,
  statusRefusals,
} from "../src/topology/deployed.js";
import { identityChanges, inRestore } from "../src/topology/identities.js";
import {
  type ArchitectureLookup,
  archivesToRead,
  type ResolvedImage,
  replacedArchives,
  resolveImages,
} from "../src/topology/images/catalogue.js";
import { neededImages } from "../src/topology/images/needed.js";
import { registryAddress } from "../src/topology/images/registry.js";
import { pulledSources, withoutLockedTags } from "../src/topology/images/sources.js";
import { type VendorImage, vendorImages } from "../src/topology/images/vendor-images.js";
import type { Plan } from "../src/topology/model/plan.js";
import { isBeforeStart, restoreMarkerIn } from "../src/topology/model/restore-marker.js";
import { networkTypes } from "../src/topology/networks.js";
import type { PackageSecrets } from "../src/topology/package-secrets.js";
import { checkArchivedImages } from "../src/topology/rules/archived-images.js";
import { lockFindings } from "../src/topology/rules/images.js";
import { comparableSettings } from "../src/topology/summary/settings.js";
import { readPreviousState } from "./previous-state.js";
import { planDigest, refuseStaleState } from "./revision.js";
import { runError } from "./run-error.js";
import { refuseOldOpenSsh } from "./server/connection.js";
import type { RegistryLogin } from "./server/server.js";
import type { SecretEnv } from "./service/material.js";
import { hideSecretEnv, maskUnwritten } from "./settings.js";

/** A validated stack, with its plan and resolved images. */
export interface CheckedStack {
  readonly plan: Plan;
  /** The settings as the summary compares them, without secrets. */
  readonly settings: unknown;
  /** Passwords from vendor packages, by their names in the plan. */
  readonly secrets: PackageSecrets;
  readonly images: readonly ResolvedImage[];
  /** The resources in the Pulumi state before this run. */
  readonly previous: readonly StoredResource[];
  /** The deployment record that this run writes to the state. */
  readonly record: DeploymentRecord;
  /** Login for the user's registry. */
  readonly login?: RegistryLogin;
  readonly secretEnv?: SecretEnv;
  /** The user's Alertmanager configuration. Secret. */
  readonly alertmanagerConfig?: string | undefined;
  /** The mirror's CA, if Docker on the servers must be configured to trust it. */
  readonly mirrorCa?: MirrorCa | undefined;
}

/** Invalid settings. The engine prints the message without a stack trace. */
export class SettingsError extends pulumi.RunError {
  /** All findings, including warnings. */
  readonly findings: readonly Finding[];

  constructor({ message, findings }: ConfigurationError) {
    super(message);
    this.findings = findings;
  }
}

const namespace = "consortium:";

/** Returns the current stack's values under `consortium:`, as in the stack file. */
function rawConfiguration(): Record<string, unknown> {
  const all = pulumi.runtime.allConfig();
  const own = Object.entries(all).filter(([key]) => key.startsWith(namespace));
  return Object.fromEntries(own.map(([key, value]) => [key.slice(namespace.length), parsed(value)]));
}

// The engine passes objects as JSON and strings unchanged.
function parsed(value: string): unknown {
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/**
 * Loads, checks and plans the running program's stack, before any resource is registered.
 * @throws SettingsError with all findings.
 */
export async function loadCheckedStack(): Promise<CheckedStack> {
  const where = { stack: pulumi.getStack(), directory: process.cwd() };
  // The SDK exports this function, but omits it from its type declarations.
  const { isConfigSecret } = pulumi.runtime as unknown as { isConfigSecret(key: string): boolean };
  const secretEnv = new Map<string, pulumi.Input<string>>();
  const shown = rawConfiguration();
  const raw = Object.entries(shown).map(([key, value]) => {
    if (!isConfigSecret(`${namespace}${key}`)) return [key, value];
    const written = readStackFile(stackFilePath(where.stack)).raw[key];
    shown[key] = maskUnwritten(value, written);
    return [key, hideSecretEnv(value, written, [key], secretEnv)];
  });
  return { ...(await checkedStack(loadStack(Object.fromEntries(raw), where), shown)), secretEnv };
}

/** Checks that the engine will find the provider, and the Commands this package. @throws pulumi.RunError */
function requirePackage(): void {
  const folder = pulumi.runtime.getRootDirectory() || ".";
  let manifest: string;
  try {
    manifest = createRequire(resolve("package.json")).resolve("consortium/package.json");
  } catch {
    throw runError(
      `the package "consortium" cannot be resolved from ${process.cwd()}. Install it under that name. In a checkout of consortium, set "name" in package.json back to "consortium"`,
    );
  }
  const project = readYaml(resolve(folder, "Pulumi.yaml"), "Pulumi.yaml");
  if (!project.ok) return;
  const providers = [valueAt(project.value, ["plugins", "providers"])].flat();
  // The engine would try to download a plugin of that name.
  if (!providers.some((one) => Object(one).name === "consortium"))
    throw runError(
      `Pulumi.yaml: plugins.providers lacks the provider of this package. Add:\nplugins:\n  providers:\n    - { name: consortium, path: ${JSON.stringify(relative(folder, join(dirname(manifest), "bin")))} }`,
    );
}

/** Returns the default path of a stack's file. Pulumi does not tell a program which file it has read. */
function stackFilePath(stack: string): string {
  const project = readYaml(resolve("Pulumi.yaml"), "Pulumi.yaml");
  const folder = project.ok ? valueAt(project.value, ["stackConfigDir"]) : undefined;
  return resolve(typeof folder === "string" ? folder : ".", `Pulumi.${stack}.yaml`);
}

/**
 * Validates and plans the loaded stack. Also reads and checks its vendor packages and image archives.
 * @param shown the configuration that `loaded` was parsed from, with placeholders for its secrets
 * @throws SettingsError with all findings; pulumi.RunError if the local OpenSSH client is too old.
 */
export async function checkedStack(loaded: LoadedStack, shown: unknown): Promise<CheckedStack> {
  const { stack } = loaded;
  try {
    const sources = await readImageIds(loaded, process.cwd());
    const previous = await readPreviousState();
    requireFormat(previous, `the state of stack ${stack}`);
    if (pulumi.runtime.hasEngine()) requirePackage();
    const checked = await checkWithPackages(loaded, process.cwd(), "package and images", {
      imageIds: sources.ids,
      ...networkHistory(previous),
    });
    const { valid, findings, packages } = checked;
    throwOnErrors(stack, findings);
    if (!valid) throw new Error("validation returned neither a plan nor an error finding");
    const { plan, secrets, settings } = valid;
    const written = loaded.settings ?? settings;
    throwOnErrors(stack, [
      ...sources.findings,
      ...lockFindings(written),
      ...replacedArchives(ignoredArchives(written)),
    ]);
    const { images: resolved, findings: imageFindings } = await loadImageCatalogue(
      settings,
      plan,
      packages,
      sources.builds,
    );
    const images = withoutLockedTags(resolved, written);
    throwOnErrors(stack, imageFindings);
    warn([...findings, ...imageFindings]);
    if (plan.servers.length > 0) await refuseOldOpenSsh();
    const identities = plannedIdentities(settings, plan);
    const unsafe = [
      ...identityChanges(
        deployedIdentities(previous),
        isBeforeStart(restoreMarkerIn(previous)) ? inRestore(identities) : identities,
      ),
      ...networkTypes.flatMap((kind) => kind.unsafeChanges?.(plan, previous) ?? []),
    ];
    const digest = planDigest(plan, images);
    // Check for a stale state first, because findings based on a stale state would be misleading.
    await refuseStaleState(plan, digest, previous);
    throwOnErrors(
      stack,
      unsafe.map((one) => ({ ...one, path: locate(one.path, settings.inventory) })),
    );
    // Separately, because a renamed organisation or broker would also count as a removed one.
    throwOnErrors(stack, statusRefusals(plan, previous));
    warn(unsafe);
    const { credentials } = settings.images;
    return {
      plan,
      settings: comparableSettings(written, shown),
      secrets,
      images,
      previous,
      record: {
        digest,
        imageIds: sources.ids,
        identities: identities.map(({ id, fixed, traits }) => ({ id, fixed, traits })),
      },
      mirrorCa: packages.mirrorCa,
      alertmanagerConfig: settings.monitoring?.alertmanagerConfig,
      ...(credentials ? { login: credentials } : {}),
    };
  } catch (error) {
    if (error instanceof StatusError) throw runError(error.message);
    throw error instanceof ConfigurationError ? new SettingsError(error) : error;
  }
}

async function loadImageCatalogue(
  settings: LoadedSettings,
  plan: Plan,
  packages: Packages,
  builds: ImageIds["builds"],
) {
  const needed = neededImages(plan);
  const { archives } = settings.images;
  const names = archivesToRead(settings.images, needed).filter((name) => !builds[name]);
  const vendor = vendorImages(
    needed.filter(({ name }) => names.includes(name)),
    networkTypes.flatMap((kind) => kind.archives?.(packages) ?? []),
  );
  const others = archivesToRead(settings.images, vendor.rest);
  const registry = plan.services.find((service) => service.role === "registry");
  const found = archives === undefined ? {} : await findArchives(archives, others);
  const { images, findings } = resolveImages({
    settings: settings.images,
    needed,
    archives: found,
    builds,
    byArchitecture: await Promise.all(vendor.images.map(lookUpVendorImage)),
    ...(registry ? { registry: registryAddress(registry) } : {}),
  });
  return { images, findings: [...findings, ...checkArchivedImages(settings, found)] };
}

/** Returns the existing archives of images that are pulled. @param written settings without resolved references */
function ignoredArchives(written: LoadedSettings): string[] {
  const { archives } = written.images;
  return pulledSources(written)
    .flatMap(({ name, published }) =>
      published && archives !== undefined ? join(archives, `${name}.tar`) : [],
    )
    .filter((path) => existsSync(path));
}

async function lookUpVendorImage(vendor: VendorImage): Promise<ArchitectureLookup> {
  const { name, architecture, archive: path, id } = vendor;
  const image = await readImageById(path, id);
  return { name, architecture, lookup: image ? { kind: "image", path, image } : { kind: "missing", path } };
}

/** Logs findings as warnings. */
export function warn(findings: readonly Finding[]): void {
  for (const { path, rule, message, remedy } of findings)
    void pulumi.log.warn(`${path}: ${message} [${rule}]. ${remedy}`);
}
