import { propertyValue } from "../../../../../protocols/formats/properties.js";
import { quote } from "../../../../../runtime/ssh/quote.js";
import type { PlannedFile, PlannedService } from "../../../../plan/model/service.js";
import { sortedEntries } from "../../../../plan/names.js";
import { textFile } from "../../material.js";

/** Contains the entrypoint, which root runs, so it must not be under a directory owned by the image's user. */
const configDirectory = "/etc/consortium";

/** `zookeeper` in the zookeeper image, `appuser` in apache/kafka and confluentinc/cp-kafka. */
const uid = 1000;

/** The launch settings of ZooKeeper or Kafka. */
export interface JavaServer {
  /** Shell patterns for the directory of its jars in the supported images. The first match is used. */
  readonly libraries: readonly string[];
  /** Further class path entries. Default: none. */
  readonly classPath?: readonly string[];
  /** Shell commands that run before each start. Default: none. */
  readonly setup?: readonly string[];
  readonly jvmOptions: readonly string[];
  readonly mainClass: string;
  /** Name of the file in {@link configDirectory} that holds `properties`. */
  readonly configFile: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly files: readonly PlannedFile[];
  readonly volumes: PlannedService["volumes"];
}

/**
 * Runs the JVM directly, so an image only has to supply `sh`, `java` and the jars. The images' start scripts are
 * unsuitable: apache/kafka's supports only KRaft, zookeeper's leaves uploaded keys unreadable, and both enable JMX
 * without authentication.
 */
export function javaServer(
  server: JavaServer,
): Pick<PlannedService, "command" | "env" | "options" | "properties" | "files" | "volumes"> {
  const { properties, volumes } = server;
  const config = propertiesFile(server.configFile, properties);
  const entrypoint = configurationFile("entrypoint.sh", entrypointScript(server));
  return {
    options: { user: "0:0", entrypoint: ["sh", entrypoint.path] },
    command: ["java", ...server.jvmOptions, "-XX:+ExitOnOutOfMemoryError", server.mainClass, config.path],
    env: {},
    properties,
    files: [entrypoint, config, ...server.files],
    volumes,
  };
}

/** Plans a Java properties file in {@link configDirectory}. */
export function propertiesFile(name: string, properties: Readonly<Record<string, string>>): PlannedFile {
  const lines = sortedEntries(properties).map(([key, value]) => `${key}=${propertyValue(value)}`);
  return configurationFile(name, lines);
}

/**
 * On a server, keys are uploaded as root and a volume belongs to the user who last wrote to it. The script therefore
 * starts as root, changes their owner and drops its privileges. A pod never starts as root; `fsGroup` grants it access.
 */
function entrypointScript({ libraries, classPath = [], setup = [], files, volumes }: JavaServer): string[] {
  const owned = [...volumes, ...files.filter(({ mode }) => mode === "0600")].map(({ path }) => quote(path));
  const setpriv = `setpriv --reuid=${uid} --regid=${uid} --clear-groups`;
  return [
    "set -eu",
    `for jars in ${libraries.join(" ")}; do [ ! -d "$jars" ] || break; done`,
    `[ -d "$jars" ] || { echo "unsupported image: no jars in ${libraries.join(" or ")}" >&2; exit 1; }`,
    `export CLASSPATH="${["$jars/*", ...classPath].join(":")}"`,
    ...setup,
    '[ "$(id -u)" = 0 ] || exec "$@"',
    `chown -hR ${uid}:${uid} ${owned.join(" ")}`,
    `if ${setpriv} true 2>/dev/null; then exec ${setpriv} "$@"; fi`,
    // BusyBox (Alpine): its setpriv cannot change the user. Its su does not fork, so the JVM still receives SIGTERM.
    `grep -q ^consortium: /etc/passwd || echo consortium:x:${uid}:${uid}::/tmp:/bin/sh >>/etc/passwd`,
    `exec su -c 'exec "$0" "$@"' -- consortium "$@"`,
  ];
}

function configurationFile(name: string, lines: readonly string[]): PlannedFile {
  return textFile(`${configDirectory}/${name}`, `${lines.join("\n")}\n`);
}
