import { posix } from "node:path";
import type { Finding } from "../../../config/findings.js";
import { byName } from "../../../topology/plan/names.js";
import {
  composeFileNames,
  entryAt,
  within,
  withoutSlash,
} from "../../../topology/wefe/plan/package/entries.js";
import { fileFinding, keyFinding } from "../../../topology/wefe/plan/package/findings.js";
import { readPackageLines } from "../../../topology/wefe/plan/package/text.js";
import type {
  PackageFiles,
  SourceLocation,
  VendorNetwork,
  VendorService,
} from "../../../topology/wefe/plan/package/types.js";
import { Cursor } from "./cursor.js";
import { readVariables, reportMissingFile, resolveInPackage } from "./environment.js";
import { resolveExtends } from "./extends.js";
import { interpolate, type Lookup } from "./interpolate.js";
import { type Located, type LocatedEntry, locateYaml } from "./located.js";
import { readNetworks } from "./network.js";
import { readService } from "./service.js";
import { describeVariableProblem } from "./variable.js";

/** Options for reading a package's compose files. */
export interface ComposeReadOptions {
  /** The vendor's installation directory: `/opt/wefe` (WeFe deployment manual, 2.1). */
  readonly vendorRoot: string;
  /** Directories to read besides the root. Others are skipped, so unused services need not be valid. Default: all. */
  readonly folders?: readonly string[];
  /** Variables that override those of `.env` files, like the shell environment in Compose. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** The parsed compose files of a package. */
export interface ComposePackage {
  /** Sorted by directory, then name. */
  readonly services: readonly VendorService[];
  readonly networks: readonly VendorNetwork[];
  readonly findings: readonly Finding[];
}

/** Returns the sorted directories that contain a compose file. The package root is the empty string. */
export function composeDirectories({ entries }: Pick<PackageFiles, "entries">): string[] {
  const folders = [...entries.values()]
    .filter(({ path, kind }) => kind !== "directory" && isComposeFile(posix.basename(path)))
    .map(({ path }) => folderOf(path))
    .filter((folder) => !folder.includes("/"));
  return [...new Set(folders)].sort(byName);
}

/** Reads the compose files at the package root and in each service directory, collecting all findings. */
export function readComposePackage(files: PackageFiles, reading: ComposeReadOptions): ComposePackage {
  const reader = new PackageReader(files, reading);
  const chosen = composeDirectories(files).filter(
    (folder) => folder === "" || reading.folders === undefined || reading.folders.includes(folder),
  );
  for (const folder of chosen) reader.readFolder(folder);
  return reader.finish();
}

class PackageReader {
  readonly #files: PackageFiles;
  readonly #reading: ComposeReadOptions;
  readonly #findings: Finding[] = [];
  readonly #services: VendorService[] = [];
  readonly #networks: VendorNetwork[] = [];
  readonly #done = new Set<string>();
  readonly #located = new Map<string, Located | undefined>();
  readonly #lookups = new Map<string, Lookup>();

  constructor(files: PackageFiles, reading: ComposeReadOptions) {
    this.#files = files;
    this.#reading = reading;
  }

  readFolder(folder: string): void {
    const present = composeFileNames.filter((name) => this.#files.entries.has(posix.join(folder, name)));
    const [name, ...others] = present;
    if (name !== undefined) this.#readFile(posix.join(folder, name));
    for (const other of others)
      this.#findings.push(
        fileFinding("compose-file-twice", posix.join(folder, other), {
          message: `is ignored because ${name} takes precedence, as in Compose`,
          remedy: "remove the unused file",
        }),
      );
    for (const override of overridesOf(folder).filter((path) => this.#files.entries.has(path)))
      this.#findings.push(
        fileFinding("compose-key", override, {
          message: "is an override file, which Compose reads only if no files are specified",
          remedy: "merge its keys into the compose file and remove it",
        }),
      );
  }

  finish(): ComposePackage {
    const services = [...this.#services].sort((a, b) => byName(a.folder, b.folder) || byName(a.name, b.name));
    return {
      services,
      networks: this.#networks,
      findings: [
        ...this.#findings,
        ...duplicateServiceFindings(services),
        ...dependencyFindings(services),
        ...nestedData(services),
        ...(this.#reading.folders ? [] : this.#unreadFiles()),
      ],
    };
  }

  #unreadFiles(): Finding[] {
    return [...this.#files.entries.keys()]
      .filter(
        (path) =>
          isComposeFile(posix.basename(path)) && folderOf(path).includes("/") && !this.#located.has(path),
      )
      .map((path) =>
        fileFinding("compose-file-unread", path, {
          message: "was not read, and its services are not deployed",
          remedy: "if you need them, include it from SERVICE/docker-compose.yml",
        }),
      );
  }

  #readFile(file: string): void {
    if (this.#done.has(file)) return;
    this.#done.add(file);
    const value = this.#locate(file);
    if (value === undefined) return;
    const top = new Cursor(value, "", { file, line: 1 }, this.#findings);
    const { services, networks, volumes, include } = top.mappedKeys("file");
    for (const item of include?.value.kind === "scalar" ? [include] : (include?.items() ?? []))
      this.#include(item);
    this.#networks.push(...readNetworks(networks));
    const folder = folderOf(file);
    const volumeIdentity = readVolumes(volumes, folder);
    for (const [name, cursor] of services?.entries() ?? []) {
      const whole = resolveExtends(cursor, (other) => this.#servicesOf(other));
      const service =
        whole &&
        readService(name, new Cursor(whole, cursor.key, cursor.at, this.#findings), {
          files: this.#files,
          folder,
          lookup: this.#lookupIn(folder),
          vendorRoot: this.#reading.vendorRoot,
          volumeIdentity,
        });
      if (service) this.#services.push(service);
    }
  }

  #include(item: Cursor): void {
    const { path } = item.value.kind === "map" ? item.mappedKeys("include[]") : { path: item };
    for (const written of path?.texts() ?? []) {
      const file = resolveInPackage(item.at, written);
      if (file !== undefined && entryAt(this.#files, file)?.kind === "file") this.#readFile(file);
      else reportMissingFile(item, written);
    }
  }

  #servicesOf(file: string): ReadonlyMap<string, LocatedEntry> | undefined {
    const value = this.#locate(file);
    const services = value?.kind === "map" ? value.entries.get("services")?.value : undefined;
    return services?.kind === "map" ? services.entries : undefined;
  }

  #locate(file: string): Located | undefined {
    if (this.#located.has(file)) return this.#located.get(file);
    const { text, finding } = readPackageLines(this.#files, file);
    if (finding) this.#findings.push(finding);
    const folder = folderOf(file);
    const { value, findings } = locateYaml(file, text ?? "", (written, at) => {
      const { text: result, problems } = interpolate(written.text, this.#lookupIn(folder));
      for (const problem of problems) {
        const complaint = describeVariableProblem(problem, posix.join(folder, ".env"), written);
        this.#findings.push(keyFinding("compose-variable", at, "", complaint));
      }
      return result;
    });
    this.#findings.push(...findings);
    this.#located.set(file, value);
    return value;
  }

  /**
   * Returns a directory's variable lookup: explicit variables, then the directory's `.env`, then the root `.env`. Both
   * files are used, because Compose could read either one, depending on its working directory.
   */
  #lookupIn(folder: string): Lookup {
    const known = this.#lookups.get(folder);
    if (known !== undefined) return known;
    const given: Lookup = (name) => this.#reading.variables?.[name];
    const above: Lookup = folder === "" ? given : this.#lookupIn("");
    const read = readVariables(this.#files, posix.join(folder, ".env"), above);
    this.#findings.push(...(read?.findings ?? []));
    const lookup: Lookup = (name) => given(name) ?? read?.values[name] ?? above(name);
    this.#lookups.set(folder, lookup);
    return lookup;
  }
}

/** Returns a function that gives a volume's identity. Files share a volume only by its `name` or if it is external. */
function readVolumes(volumes: Cursor | undefined, folder: string): (name: string) => string {
  const names = new Map<string, string>();
  for (const [name, cursor] of volumes?.entries() ?? []) {
    const { driver, external, name: given } = cursor.mappedKeys("volumes.NAME");
    driver?.oneOf(["local"], "use the driver local");
    const common = external !== undefined && external.value.kind === "scalar" ? external.flag() : false;
    if (given !== undefined || common === true) names.set(name, given?.text() ?? name);
  }
  return (name) => names.get(name) ?? (folder === "" ? name : `${folder}-${name}`);
}

function isComposeFile(name: string): boolean {
  return composeFileNames.some((one) => one === name);
}

function overridesOf(folder: string): string[] {
  return composeFileNames.map((name) => posix.join(folder, name.replace(/\.(ya?ml)$/, ".override.$1")));
}

function folderOf(file: string): string {
  const folder = posix.dirname(file);
  return folder === "." ? "" : folder;
}

function duplicateServiceFindings(services: readonly VendorService[]): Finding[] {
  return services.flatMap((service, at) => {
    const before = services.slice(0, at).find(({ name }) => name === service.name);
    if (before === undefined) return [];
    return [
      keyFinding("compose-service-twice", service.place, `services.${service.name}`, {
        message: `the service ${service.name} is defined twice`,
        found: `also ${show(before.place)}`,
        remedy: "remove one of the definitions",
      }),
    ];
  });
}

function dependencyFindings(services: readonly VendorService[]): Finding[] {
  const known = new Set(services.map(({ name }) => name));
  return services.flatMap(({ name, place, dependsOn }) =>
    dependsOn
      .filter(({ service, missing }) => missing === "refused" && !known.has(service))
      .map(({ service }) =>
        keyFinding("compose-dependency", place, `services.${name}.depends_on`, {
          message: `depends on ${service}, which no compose file defines`,
          allowed: [...known].filter((one) => one !== name).join(", "),
          remedy: "correct the name, or remove the dependency",
        }),
      ),
  );
}

/** Reports data paths that are inside another service's data directory. */
function nestedData(services: readonly VendorService[]): Finding[] {
  const data = services.flatMap((service) =>
    service.mounts
      .filter(({ kind, source }) => kind === "data" && source.startsWith("/"))
      .map(({ source }) => ({ service, source, path: withoutSlash(posix.normalize(source)) })),
  );
  return data.flatMap(({ service, source, path }) => {
    const outer = data.find((one) => (within(one.path, path) ?? "") !== "");
    if (outer === undefined) return [];
    return [
      keyFinding("compose-data-nested", service.place, `services.${service.name}.volumes`, {
        message: `${source} is inside ${outer.source}, the data of ${outer.service.name}`,
        remedy: "if the services share files, mount the same directory in both services",
      }),
    ];
  });
}

const show = ({ file, line }: SourceLocation) => `${file}:${line}`;
