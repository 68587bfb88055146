import { endpoint } from "../fisco/settings.js";

/** Parsed TOML. Maps each `section.key` to a string or a list of strings. */
export type Toml = ReadonlyMap<string, string | readonly string[]>;

/**
 * Parses the TOML subset that the console's config.toml uses: sections, quoted strings and lists of them.
 * @returns the values, keyed by `section.key`
 * @throws Error that names the file and the line
 */
function parseToml(name: string, text: string): Toml {
  const values = new Map<string, string | readonly string[]>();
  let section: string | undefined;
  for (const [index, raw] of text.split("\n").entries()) {
    const at = `${name}:${index + 1}`;
    const line = raw.replace(/#.*$/, "").trim();
    if (line === "") continue;
    const header = /^\[([A-Za-z]+)\]$/.exec(line)?.[1];
    if (header !== undefined) {
      section = header;
      continue;
    }
    const [, key, value = ""] = /^([A-Za-z]+)\s*=\s*(.+)$/.exec(line) ?? [];
    if (key === undefined || section === undefined)
      throw new Error(`${at}: expected a section, key or comment: ${line}`);
    const path = `${section}.${key}`;
    if (values.has(path)) throw new Error(`${at}: duplicate key ${path}`);
    const list = /^\[(.*)\]$/.exec(value)?.[1];
    values.set(
      path,
      list === undefined ? quoted(at, value) : list.split(",").map((item) => quoted(at, item.trim())),
    );
  }
  return values;
}

function quoted(at: string, value: string): string {
  const text = /^"([^"\\]*)"$/.exec(value)?.[1];
  if (text === undefined) throw new Error(`${at}: ${value} is not a double-quoted string`);
  return text;
}

/** The config.toml keys of console 2.9 (java-sdk's config-example.toml). */
const known = [
  "cryptoMaterial.certPath",
  "cryptoMaterial.caCert",
  "cryptoMaterial.sslCert",
  "cryptoMaterial.sslKey",
  "network.peers",
  "account.keyStoreDir",
  "account.accountFileFormat",
  "threadPool.channelProcessorThreadSize",
  "threadPool.receiptProcessorThreadSize",
  "threadPool.maxBlockingQueueSize",
];

/** The settings that the console uses. Paths are relative to the console directory. */
export interface ConsoleSettings {
  readonly peers: readonly string[];
  readonly authority: string;
  readonly certificate: string;
  readonly key: string;
}

/** Parses conf/config.toml. @throws Error with one finding per line */
export function consoleSettings(text: string): ConsoleSettings {
  const toml = parseToml("conf/config.toml", text);
  const found = [...toml.keys()].filter((key) => !known.includes(key)).map((key) => `${key} is unknown`);
  const one = (key: string, fallback: string) => {
    const value = toml.get(key) ?? fallback;
    if (typeof value === "string") return value;
    found.push(`${key} must be a string, not a list`);
    return fallback;
  };
  const folder = one("cryptoMaterial.certPath", "conf");
  const listed = toml.get("network.peers");
  const peers = typeof listed === "string" || listed === undefined ? [] : listed;
  if (peers.length === 0) found.push("network.peers is empty");
  for (const peer of peers) {
    const problem = endpoint(peer);
    if (problem !== undefined) found.push(`network.peers: ${peer} ${problem}`);
  }
  if (one("account.accountFileFormat", "pem") !== "pem")
    found.push("account.accountFileFormat: the stub supports only pem");
  if (found.length > 0) throw new Error(found.map((line) => `conf/config.toml: ${line}`).join("\n"));
  return {
    peers,
    authority: one("cryptoMaterial.caCert", `${folder}/ca.crt`),
    certificate: one("cryptoMaterial.sslCert", `${folder}/sdk.crt`),
    key: one("cryptoMaterial.sslKey", `${folder}/sdk.key`),
  };
}
