import { sha256 } from "../../../protocols/formats/sha256.js";
import { quote } from "../../../runtime/ssh/quote.js";
import { storedPaths } from "../../../runtime/stored-names.js";

/** The marker that a script leaves on a server. Drift detection compares the server with it. */
export interface ScriptMarker {
  /** Hash of the script, which shows which script ran last. */
  readonly script: string;
  /** The contents of the files that the script wrote, by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** Packages held at their installed version. */
  readonly holds?: readonly string[];
}

/** Returns the directory of a stack's markers on every server. */
export function markerDirectory(stack: string, root = ""): string {
  return storedPaths(stack, root).driftMarkers;
}

/**
 * Returns shell commands that write a marker atomically. The directory must exist. The content is computed before the
 * script runs.
 * @param name the marker's file name, e.g. `prepare`
 */
export function writeMarkerCommands(
  folder: string,
  name: string,
  { script, files = {}, holds = [] }: ScriptMarker,
): string {
  const lines = [
    `script ${script}`,
    ...Object.entries(files).map(([path, content]) => `file ${sha256(content)} ${path}`),
    ...holds.map((one) => `held ${one}`),
  ];
  const file = quote(`${folder}/${name}`);
  return [`printf '%s\\n' ${lines.map(quote).join(" ")} >${file}.$$`, `mv ${file}.$$ ${file}`].join("\n");
}

/** Extracts the hash that a script writes to the named marker. Returns undefined if it writes none. */
export function markerHashOf(script: string, name: string): string | undefined {
  // In the output of writeMarkerCommands, the hash and the file's path are on one line.
  const line = script
    .split("\n")
    .find(
      (one) => one.startsWith("printf ") && (one.endsWith(`/${name}'.$$`) || one.endsWith(`/${name}.$$`)),
    );
  return line === undefined ? undefined : /'script ([0-9a-f]{64})'/.exec(line)?.[1];
}
