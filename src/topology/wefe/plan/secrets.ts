import { isCredential, maskText, maskWords } from "../../../config/credential.js";
import type { PlannedService } from "../../plan/model/service.js";
import { sortedEntries } from "../../plan/names.js";
import type { PackageSecrets } from "../../plan/package-secrets.js";
import { readProperties } from "./package/overlay/properties.js";
import type { VendorPackage, WefeChange, WefePlacement } from "./types.js";

/** Checks whether a material name refers to a secret from the package. */
export function isPackageSecret(name: string): boolean {
  return name.startsWith(secretPrefix);
}

const secretPrefix = "wefe/";

/** A redacted part of a plan, and the credentials that were removed from it. */
export interface Hidden<T> {
  readonly shown: T;
  readonly secrets: PackageSecrets;
}

/** Returns the credentials that are whole values in the package's environments and properties. */
export function knownCredentials({
  services,
  files,
}: Pick<VendorPackage, "services" | "files">): Set<string> {
  const folders = new Set(services.map(({ folder }) => folder));
  const properties = [...files.entries.values()].filter(
    ({ kind, path }) =>
      kind === "file" && path.endsWith(".properties") && folders.has(path.split("/")[0] ?? ""),
  );
  const pairs = [
    ...services.flatMap(({ env }) => Object.entries(env)),
    ...properties.flatMap(({ path }) => [...readProperties(files.text(path) ?? "")]),
  ];
  const names = new Set(services.flatMap(({ name, folder }) => [name, folder]));
  // Skip URLs that contain a password, because they are not repeated elsewhere. Also skip short values and service
  // names, because they occur inside many unrelated words.
  const repeated = pairs.filter(
    ([key, value]) =>
      value.length >= 4 && !names.has(value) && maskText(value) === value && isCredential(key, value),
  );
  return new Set(repeated.map(([, value]) => value));
}

/** Extracts the credentials from a service's environment, command and health check. */
export function hideInService(service: PlannedService, known: ReadonlySet<string>): Hidden<PlannedService> {
  const secrets = new Map<string, string>();
  const name = (part: string) => `${secretPrefix}${service.name}/${part}`;
  const secretEnv = sortedEntries(service.env).filter(
    ([key, value]) => isCredential(key, value) || known.has(value),
  );
  for (const [key, value] of secretEnv) secrets.set(name(`env/${key}`), value);
  const words = <Part extends "command" | "entrypoint" | "healthcheck">(
    part: Part,
    given: readonly string[],
  ) => {
    const masked = maskWords(given, known);
    if (masked.join("\f") === given.join("\f")) return { shown: given, secret: {} };
    secrets.set(name(part), JSON.stringify(given));
    return { shown: masked, secret: { [part]: name(part) } };
  };
  const command = words("command", service.command);
  const entrypoint = words("entrypoint", service.options?.entrypoint ?? []);
  const test = words("healthcheck", service.healthcheck?.test ?? []);
  if (secrets.size === 0) return { shown: service, secrets };
  const { options, healthcheck } = service;
  const shown: PlannedService = {
    ...service,
    env: Object.fromEntries(Object.entries(service.env).filter(([key]) => !secrets.has(name(`env/${key}`)))),
    command: command.shown,
    ...(options?.entrypoint ? { options: { ...options, entrypoint: entrypoint.shown } } : {}),
    ...(healthcheck ? { healthcheck: { ...healthcheck, test: test.shown } } : {}),
    secrets: {
      env: Object.fromEntries(secretEnv.map(([key]) => [key, name(`env/${key}`)])),
      ...command.secret,
      ...entrypoint.secret,
      ...test.secret,
    },
  };
  return { shown, secrets };
}

/** Replaces files that contain credentials with material names. The digest still covers the complete files. */
export function hideInPlacement(placement: WefePlacement): Hidden<WefePlacement> {
  const secrets = new Map<string, string>();
  const texts = placement.texts.map((text) => {
    if (text.source.kind !== "text" || !holdsCredential(text.path, text.source.text)) return text;
    const name = `${secretPrefix}${placement.server}/files/${text.path}`;
    secrets.set(name, text.source.text);
    return { ...text, source: { kind: "material" as const, name } };
  });
  return { shown: { ...placement, texts }, secrets };
}

/** Masks the credentials in a change, for display. */
export function hideInChange(change: WefeChange): WefeChange {
  const shown = (value: string) => (isCredential(change.key, value) ? maskedWhole(value) : value);
  return { ...change, from: shown(change.from), to: shown(change.to) };
}

function maskedWhole(value: string): string {
  const masked = maskText(value);
  return masked === value ? "***" : masked;
}

/** Checks the text for credential patterns, including comments. For properties, also checks each unescaped value. */
function holdsCredential(path: string, text: string): boolean {
  if (maskText(text) !== text) return true;
  if (!path.endsWith(".properties")) return false;
  return [...readProperties(text)].some(([key, value]) => isCredential(key, value));
}
