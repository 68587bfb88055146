import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";

/** The ID of the network that owns a server, and the record stored on that server, if any. */
export interface RecordFound<Record> {
  readonly network?: string;
  readonly record?: Record;
}

/** The stored name of a network-wide record: the file name without `.json`, or the ConfigMap key. */
export type RecordName = "backup" | "backup-stopped" | "journal" | "maintain" | "revision" | "revocations";

/*
 * Each server stores a copy of a network-wide record, so that any operator can resume the work. The scripts run as root
 * with `sh -s`. `root` is a path prefix: "" on a server, a temporary directory in tests.
 */

/** Returns a script that prints the server's owner and record, one per line. */
export function readRecordScript(name: RecordName, stack: string, root = ""): string {
  const { owner, record } = storedPaths(stack, root);
  const show = (word: string, file: string) =>
    `if [ -f ${quote(file)} ]; then echo "${word} $(cat ${quote(file)})"; fi`;
  return ["set -eu", show("network", owner), show("record", record(name)), ""].join("\n");
}

/** Parses the output of {@link readRecordScript}. */
export function parseRecord<Record>(printed: string): RecordFound<Record> {
  const lines = printed.split("\n");
  const after = (word: string) => lines.find((line) => line.startsWith(word))?.slice(word.length);
  const network = after("network ");
  const record = after("record ");
  return {
    ...(network === undefined ? {} : { network }),
    ...(record === undefined ? {} : { record: JSON.parse(record) as Record }),
  };
}

/** Returns a script that writes a record atomically, or removes it if `value` is undefined. */
export function writeRecordScript(name: RecordName, stack: string, value: unknown, root = ""): string {
  const file = quote(storedPaths(stack, root).record(name));
  if (value === undefined) return `rm -f ${file}\n`;
  const write = `printf '%s\\n' ${quote(JSON.stringify(value))} >${file}.$$`;
  return ["set -eu", "umask 077", write, `mv ${file}.$$ ${file}`, ""].join("\n");
}
