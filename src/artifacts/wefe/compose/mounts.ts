import { posix } from "node:path";
import { sha256 } from "../../../protocols/formats/sha256.js";
import { hasContent, within, withoutSlash } from "../../../topology/wefe/plan/package/entries.js";
import type { PackageFiles, VendorMount } from "../../../topology/wefe/plan/package/types.js";
import type { Cursor } from "./cursor.js";

/** Context for classifying mounts. */
export interface MountContext {
  readonly files: Pick<PackageFiles, "entries">;
  /** The vendor's installation directory: `/opt/wefe` (WeFe deployment manual, 2.1). */
  readonly vendorRoot: string;
  /** Returns an identity that distinguishes a named volume from volumes of the same name in other files. */
  readonly volumeIdentity: (name: string) => string;
}

/** A service's mounts and tmpfs mounts. */
export interface Mounts {
  readonly mounts: readonly VendorMount[];
  /** Options by path. */
  readonly tmpfs: Readonly<Record<string, string>>;
}

/** Time zone files, which are the same on every Linux and may be read by any container. */
const systemFiles = ["/etc/localtime", "/etc/timezone", "/usr/share/zoneinfo"] as const;

/** A missing source with such a name is a file, and not a directory for data. */
const fileName = /\.(jar|war|sql|sh|py|js|properties|conf|cnf|cfg|ini|env|xml|json|ya?ml|toml|crt|key|pem)$/;

/** Host paths that no container may mount, including their subpaths, with what each would expose. */
const refusedPaths: readonly { readonly path: string; readonly why: string }[] = [
  { path: "/var/run", why: "the server's service sockets, including Docker's" },
  { path: "/run", why: "the server's service sockets, including Docker's" },
  { path: "/var/lib/docker", why: "every container of the server" },
  { path: "/proc", why: "every process of the server" },
  { path: "/sys", why: "the server's kernel" },
  { path: "/dev", why: "the server's devices; list individual ones under `devices`" },
  { path: "/boot", why: "the server's kernel" },
  { path: "/etc", why: "the server's configuration and passwords" },
  { path: "/root", why: "the administrator's keys" },
  { path: "/usr", why: "the server's programs" },
  { path: "/bin", why: "the server's programs" },
  { path: "/sbin", why: "the server's programs" },
  { path: "/lib", why: "the server's programs" },
  { path: "/lib64", why: "the server's programs" },
];

/** Reads a service's `volumes`. As in Compose, the last mount at a container path wins. */
export function readMounts(cursor: Cursor, context: MountContext): Mounts {
  const mounts = new Map<string, VendorMount>();
  const tmpfs: Record<string, string> = {};
  for (const item of cursor.items()) {
    const one = item.value.kind === "map" ? longForm(item, context) : shortForm(item, context);
    if (one === undefined) continue;
    mounts.delete(one.path);
    delete tmpfs[one.path];
    if (one.kind === "tmpfs") tmpfs[one.path] = one.options;
    else mounts.set(one.path, one);
  }
  return { mounts: [...mounts.values()], tmpfs };
}

type Mount = VendorMount | { readonly kind: "tmpfs"; readonly path: string; readonly options: string };

function shortForm(item: Cursor, context: MountContext): Mount | undefined {
  const text = item.text();
  if (text === undefined) return undefined;
  const [first = "", second, modes = "", ...more] = text.split(":");
  if (more.length > 0 || first === "" || second === "")
    return item.refuse("is not a valid mount", "write it as SOURCE:TARGET or SOURCE:TARGET:ro");
  const unsupported = modes
    .split(",")
    .filter((mode) => !["", "ro", "rw", "rprivate", "private"].includes(mode));
  if (unsupported.length > 0)
    return item.refuse(`has the option ${unsupported.join(",")}`, "remove it", "ro, rw");
  const access = modes.split(",").includes("ro") ? "read" : "write";
  if (second === undefined) return classify(item, "", first, access, context);
  return classify(item, first, second, access, context);
}

function longForm(item: Cursor, context: MountContext): Mount | undefined {
  const { type, source, target, read_only, bind, volume, tmpfs } = item.mappedKeys("services.NAME.volumes[]");
  bind?.mappedKeys("services.NAME.volumes[].bind");
  volume?.mappedKeys("services.NAME.volumes[].volume");
  const kind = type?.oneOf(["bind", "volume", "tmpfs"], "use a bind or a volume");
  const path =
    target === undefined ? item.refuse("has no target", "set the path in the container") : target.text();
  if (kind === undefined || path === undefined) return undefined;
  if (kind === "tmpfs") {
    const { size, mode } = tmpfs?.mappedKeys("services.NAME.volumes[].tmpfs") ?? {};
    const options = [
      ...(size === undefined ? [] : [`size=${size.bytes() ?? 0}`]),
      ...(mode === undefined ? [] : [`mode=${mode.text() ?? ""}`]),
    ];
    return { kind, path: posix.normalize(path), options: options.join(",") };
  }
  const written = source?.text() ?? "";
  if (kind === "bind" && written === "") return item.refuse("has no source", "set the path to bind");
  const from = kind === "bind" && !/^[./~]/.test(written) ? `./${written}` : written;
  return classify(item, from, path, read_only?.flag() === true ? "read" : "write", context);
}

/**
 * Classifies a mount as package content, a system file or data. A file or non-empty directory of the package is
 * content. Any other path is data, which only the running service can provide.
 */
function classify(
  item: Cursor,
  source: string,
  target: string,
  access: "read" | "write",
  context: MountContext,
): VendorMount | undefined {
  const path = withoutSlash(posix.normalize(target));
  if (!path.startsWith("/"))
    return item.refuse("has a target that is not an absolute path", "start it with /");
  if (path === "/") return item.refuse("hides the whole image", "choose a target below /");
  const data = (identity: string): VendorMount => ({
    kind: "data",
    source,
    volume: volumeOf(identity),
    path,
    access,
  });
  if (source === "") return data(`${posix.dirname(item.at.file)} ${item.key.split(".")[1] ?? ""} ${path}`);
  if (!/^[./~]/.test(source)) return data(context.volumeIdentity(source));
  if (source.startsWith("~"))
    return item.report("compose-mount", {
      message: "is in the home directory of the user who runs Compose",
      found: source,
      remedy: "use a path in the package, or a volume",
    });
  const { files, vendorRoot } = context;
  const folder = posix.dirname(item.at.file);
  const absolute = withoutSlash(posix.join(source.startsWith("/") ? "/" : `${vendorRoot}/${folder}`, source));
  const inPackage = within(vendorRoot, absolute);
  const fromTop = source.startsWith("/") ? undefined : within(vendorRoot, posix.join(vendorRoot, source));
  const found = [...new Set([inPackage, fromTop])].flatMap((one) =>
    one && hasContent(files, one) ? [one] : [],
  );
  if (inPackage === "")
    return item.report("compose-mount", {
      message: "mounts the whole package",
      found: source,
      remedy: "mount only the directories that the service needs",
    });
  if (found.length > 1)
    item.report("compose-source-twice", {
      message: `matches both ${found.join(" and ")} in the package; the first is used`,
      found: source,
      remedy: "make the path unambiguous",
    });
  const [content] = found;
  if (content !== undefined) return { kind: "package", source: content, path, access };
  if (inPackage !== undefined && fileName.test(inPackage) && !files.entries.has(inPackage))
    return item.report("compose-file-missing", {
      message: `the package has no file ${inPackage}`,
      found: source,
      remedy: "get the complete package, or remove the mount",
    });
  if (systemFiles.some((one) => within(one, absolute) !== undefined))
    return { kind: "system", source: absolute, path, access: "read" };
  const refused = refusedPaths.find((one) => within(one.path, absolute) !== undefined);
  const why = absolute === "/" ? "the whole server" : refused?.why;
  // A path inside the package is identified by its relative path, so the volume name is independent of `vendorRoot`.
  if (why === undefined) return data(inPackage ?? absolute);
  return item.report("compose-mount", {
    message: `${absolute} exposes ${why}`,
    found: source,
    allowed: `content of the package, data, ${systemFiles.join(", ")}`,
    remedy: "remove the mount",
  });
}

/** Derives a volume name from the data's origin. A checksum keeps sanitised names unique. */
function volumeOf(identity: string): string {
  const words = identity.replace(/[^A-Za-z0-9_.-]+/g, "-").replace(/^[-.]+|-+$/g, "");
  return words === identity
    ? words
    : `${words.slice(-40).replace(/^[-.]+/, "")}-${sha256(identity).slice(0, 6)}`;
}
