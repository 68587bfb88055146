import { inspectContainersCommand } from "../../runtime/docker/inspect.js";
import { readContainerFiles } from "../../runtime/docker/read-files.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";
import { markerDirectory } from "../../topology/health/drift/marker.js";
import type { ActualServer, Desired } from "../../topology/health/drift/types.js";
import { toActualContainer } from "./inspected.js";

/** The SHA-256 hash of empty input. It indicates an unreadable file, because uploaded files are never empty. */
const emptyInputHash = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

/**
 * Returns a read-only POSIX script, run as root with `sh -s`, that prints a server's state, one fact per line.
 * Uploaded files stay on the server: only their hashes are printed.
 * @param root path prefix: "" on a server, a temporary directory in tests.
 */
export function probeScript(desired: Desired, server: string, root = ""): string {
  const own = <T extends { readonly server: string }>(things: readonly T[]) =>
    things.filter((thing) => thing.server === server);
  const containers = own(desired.containers);
  const folder = markerDirectory(desired.stack, root);
  const state = folder.replace(/\/markers$/, "");
  return [
    "set -eu",
    `docker version --format '{{.Server.Version}}' >/dev/null || { echo "Docker Engine does not respond" >&2; exit 1; }`,
    `${inspectContainersCommand(desired.stack, { names: containers.map(({ name }) => name) })} || exit 1`,
    ...containers.flatMap(({ name, files }) =>
      readContainerFiles(
        { container: name },
        Object.keys(files).map((path) => ({ path })),
        ({ path }, print) =>
          `printf 'upload %s %s %s\\n' ${quote(name)} "$(${print} | sha256sum | cut -d' ' -f1)" ${quote(path)}`,
      ),
    ),
    ...own(desired.images).map(
      ({ reference }) =>
        `if id=$(docker image inspect --format '{{.Id}}' ${quote(reference)} 2>/dev/null); then printf 'image %s %s\\n' "$id" ${quote(reference)}; fi`,
    ),
    ...own(desired.volumes).map(
      ({ name }) =>
        `if network=$(docker volume inspect --format '{{index .Labels "${labelKey.network}"}}' ${quote(name)} 2>/dev/null); then printf 'volume %s %s\\n' ${quote(name)} "$network"; fi`,
    ),
    `nets=$(docker network ls --filter ${quote(`label=${labelKey.stack}=${desired.stack}`)} --format '{{.Name}}')`,
    `for n in $(printf '%s\\n' $nets ${own(desired.bridges)
      .map(({ name }) => quote(name))
      .join(" ")} | sort -u); do`,
    `  docker network inspect --format 'bridge {{.Name}} {{with .IPAM.Config}}{{(index . 0).Subnet}}{{else}}-{{end}} {{index .Labels "${labelKey.network}"}}' "$n" 2>/dev/null || true`,
    "done",
    `if [ -f ${quote(`${state}/owner`)} ]; then printf 'owner %s\\n' "$(head -n 1 ${quote(`${state}/owner`)})"; fi`,
    `for stamp in ${quote(folder)}/*; do`,
    '  [ -f "$stamp" ] || continue',
    `  while IFS=' ' read -r word hash path; do`,
    "    case $word in",
    `      script) printf 'script %s %s\\n' "\${stamp##*/}" "$hash" ;;`,
    `      file) now=absent; if [ -f "$path" ]; then now=$(sha256sum <"$path" | cut -d' ' -f1); fi; printf 'file %s %s %s %s\\n' "\${stamp##*/}" "$hash" "$now" "$path" ;;`,
    `      held) if apt-mark showhold 2>/dev/null | grep -qx "$hash"; then printf 'held %s\\n' "$hash"; else printf 'free %s\\n' "$hash"; fi ;;`,
    "    esac",
    '  done <"$stamp"',
    "done",
    `for stamp in ${quote(`${state}/bootstrapped`)}/*.json; do`,
    '  [ -f "$stamp" ] || continue',
    "  name=${stamp##*/}",
    `  printf 'bootstrapped %s %s\\n' "\${name%.json}" "$(tr -d '\\n' <"$stamp")"`,
    "done",
    "",
  ].join("\n");
}

/** Parses the output of {@link probeScript}. @throws Error on an unrecognised line */
export function parseProbe(printed: string): ActualServer {
  const containers: Record<string, ActualServer["containers"][string]> = {};
  const files: Record<string, Record<string, string>> = {};
  const images: Record<string, string> = {};
  const volumes: Record<string, string> = {};
  const bridges: Record<string, ActualServer["bridges"][string]> = {};
  const scripts: Record<string, string> = {};
  const stamped: ActualServer["stamped"][number][] = [];
  const holds: Record<string, boolean> = {};
  const bootstrapped: Record<string, string> = {};
  let owner: string | undefined;
  for (const line of printed.split("\n").filter((one) => one !== "")) {
    const [word = "", first = "", second = "", third = ""] = words(line);
    if (word === "container") {
      const container = toActualContainer(JSON.parse(line.slice("container ".length)));
      containers[container.name] = container;
    } else if (word === "upload") {
      if (second !== emptyInputHash) files[first] = { ...files[first], [third]: second };
    } else if (word === "image") images[`${second}${third && ` ${third}`}`] = first;
    else if (word === "volume") volumes[first] = second === "<no" ? "" : second;
    else if (word === "bridge")
      bridges[first] = { subnet: second, network: third.startsWith("<no") ? "" : third };
    else if (word === "owner") owner = first;
    else if (word === "script") scripts[first] = second;
    else if (word === "file") {
      const [now = "", ...path] = third.split(" ");
      stamped.push({
        path: path.join(" "),
        stamp: first,
        stamped: second,
        ...(now === "absent" ? {} : { now }),
      });
    } else if (word === "held" || word === "free") holds[first] = word === "held";
    else if (word === "bootstrapped")
      bootstrapped[first] = String(
        (JSON.parse(line.slice(`bootstrapped ${first} `.length)) as { network?: unknown }).network ?? "",
      );
    else throw new Error(`unexpected probe output: ${line.slice(0, 80)}`);
  }
  return {
    containers,
    files,
    images,
    volumes,
    bridges,
    scripts,
    stamped,
    holds,
    bootstrapped,
    ...(owner === undefined ? {} : { owner }),
  };
}

/** Splits a line into four words; the last one holds the rest of the line. */
function words(line: string): string[] {
  const [word, first, second, ...rest] = line.split(" ");
  return [word ?? "", first ?? "", second ?? "", rest.join(" ")];
}
