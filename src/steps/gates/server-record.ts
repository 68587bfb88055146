import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";

/** The ID of the network that owns a server, and the record stored on that server, if any. */
export interface RecordFound<Record> {
  readonly network?: string;
  readonly record?: Record;
}

/**
 * A network-wide record stored on each server, so that any operator can resume the work. The scripts run as root with
 * `sh -s`. `root` is a path prefix: "" on a server, a temporary directory in tests.
 */
export interface ServerRecord<Record> {
  /** Returns the record's path on a server. */
  file(stack: string, root?: string): string;
  /** Returns a script that prints the server's owner and record, one per line. */
  read(stack: string, root?: string): string;
  /** Parses the output of that script. */
  parse(printed: string): RecordFound<Record>;
  /** Returns a script that writes the record atomically. */
  write(stack: string, record: Record, root?: string): string;
  /** Returns a script that removes the record. */
  forget(stack: string, root?: string): string;
}

/** Creates the accessors for a named record. */
export function serverRecord<Record>(name: string): ServerRecord<Record> {
  const fileOf = (stack: string, root = "") => storedPaths(stack, root).record(name);
  return {
    file: fileOf,
    read(stack, root = "") {
      const owner = quote(storedPaths(stack, root).owner);
      const file = quote(fileOf(stack, root));
      return [
        "set -eu",
        `if [ -f ${owner} ]; then echo "network $(cat ${owner})"; fi`,
        `if [ -f ${file} ]; then echo "record $(cat ${file})"; fi`,
        "",
      ].join("\n");
    },
    parse(printed) {
      const line = (word: string) =>
        printed
          .split("\n")
          .find((one) => one.startsWith(`${word} `))
          ?.slice(word.length + 1);
      const [network, record] = [line("network"), line("record")];
      return {
        ...(network === undefined ? {} : { network }),
        ...(record === undefined ? {} : { record: JSON.parse(record) as Record }),
      };
    },
    write(stack, record, root = "") {
      const file = fileOf(stack, root);
      return [
        "set -eu",
        "umask 077",
        `printf '%s\\n' ${quote(JSON.stringify(record))} >${quote(file)}.$$`,
        `mv ${quote(file)}.$$ ${quote(file)}`,
        "",
      ].join("\n");
    },
    forget: (stack, root = "") => `rm -f ${quote(fileOf(stack, root))}\n`,
  };
}
