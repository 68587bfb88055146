import { userInfo } from "node:os";
import { parseHostKey } from "../../../src/runtime/ssh/host-key.js";
import type { ConnectionOptions } from "../../../src/runtime/ssh/pool.js";
import type { SshTarget } from "../../../src/runtime/ssh/target.js";

/** The SSH target and options of a docker.Provider with an ssh:// host. */
export interface SshLogin {
  readonly target: SshTarget;
  readonly options: ConnectionOptions;
}

/**
 * Parses a provider's `host` (`ssh://user@host:port`) and `sshOpts` (arguments for `ssh`).
 * Supports `-o KnownHostsCommand=… TYPE KEY` (the pinned key), `-o ProxyCommand=ssh -W … user@jump` with the jump
 * host's pinned key, `-o User`, `-l`, `-o Port`, `-p`, `-o IdentityFile`, `-i`, `-o IdentityAgent` and
 * `-o ConnectTimeout`. If the ProxyCommand runs dial.sh, only its jump host or command is read, because a shared connection does
 * not need the script's retries. Other options are ignored; connections are always shared and host keys always checked.
 * @throws Error if the server or a jump host has no pinned key
 */
export function parseSshHost(host: string, sshOpts: readonly string[]): SshLogin {
  const server = parseDestination(host);
  const given = parseOptions(sshOpts);
  const user = server.user || given.user || userInfo().username;
  const port = Number(server.port || given.port || 22);
  const at = `docker host ${host}`;
  if (given.jumpWord !== undefined)
    throw new Error(
      `${at}: -J and ProxyJump cannot pin the jump host's key; use -o ProxyCommand=ssh -W %h:%p -o 'KnownHostsCommand=/bin/echo %%H TYPE KEY' user@jump`,
    );
  const { jump, proxyCommand } = parseProxyCommand(at, given.proxyCommand);
  const target: SshTarget = {
    host: server.host,
    port,
    user,
    hostKey: pinned(at, given.knownHostsCommand),
    ...(jump === undefined ? {} : { jump: jump.target }),
    ...localSettings(given, proxyCommand),
  };
  return {
    target,
    options: {
      ...(given.connectTimeout === undefined ? {} : { perDialSeconds: given.connectTimeout }),
      ...login("credentials", given),
      ...(jump === undefined ? {} : login("jumpCredentials", jump.given)),
    },
  };
}

/** Parses an `ssh` destination: `ssh://user@host:port`, or an unencoded `user@host`. */
function parseDestination(text: string): { user: string; host: string; port: string } {
  if (text.startsWith("ssh://")) {
    const { username, hostname, port } = new URL(text);
    return { user: decodeURIComponent(username), host: hostname.replace(/^\[|\]$/g, ""), port };
  }
  const at = text.lastIndexOf("@");
  return { user: text.slice(0, Math.max(at, 0)), host: text.slice(at + 1), port: "" };
}

interface Options {
  user?: string;
  port?: string;
  knownHostsCommand?: string;
  proxyCommand?: string;
  jumpWord?: string;
  identityFile?: string;
  identityAgent?: string;
  connectTimeout?: number;
  /** Positional arguments, e.g. the destination of a ProxyCommand. */
  rest: string[];
}

/** The letters of the ssh options that take a value; see ssh(1). */
const withValue = "BbcDEeFIiJLlmOopQRSWw";

function parseOptions(words: readonly string[]): Options {
  const options: Options = { rest: [] };
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] ?? "";
    const letter = word[1] ?? "";
    if (!word.startsWith("-") || word === "-") {
      options.rest.push(word);
      continue;
    }
    if (word === "--" || !withValue.includes(letter)) continue;
    const value = word.length > 2 ? word.slice(2).trim() : (words[++i] ?? "");
    if (letter === "o") setOption(options, value);
    else if (letter === "l") options.user = value;
    else if (letter === "p") options.port = value;
    else if (letter === "i") options.identityFile = value;
    else if (letter === "J") options.jumpWord = value;
  }
  return options;
}

function setOption(options: Options, text: string): void {
  const match = /^\s*([A-Za-z]+)(?:\s*=\s*|\s+)(.*?)\s*$/s.exec(text);
  const value = match?.[2]?.replace(/^"(.*)"$/s, "$1") ?? "";
  switch (match?.[1]?.toLowerCase()) {
    case "user":
      options.user = value;
      break;
    case "port":
      options.port = value;
      break;
    case "knownhostscommand":
      options.knownHostsCommand = value;
      break;
    case "proxycommand":
      options.proxyCommand = value;
      break;
    case "proxyjump":
      options.jumpWord = value;
      break;
    case "identityfile":
      options.identityFile = value;
      break;
    case "identityagent":
      options.identityAgent = value;
      break;
    case "connecttimeout":
      options.connectTimeout = Number(value);
      break;
  }
}

/** Extracts the key from a KnownHostsCommand such as `/bin/echo %H ssh-ed25519 AAAA…`. */
function pinned(at: string, command: string | undefined): string {
  if (command === undefined)
    throw new Error(
      `${at}: no host key is pinned. Add to sshOpts: -o "KnownHostsCommand=/bin/echo %H ssh-ed25519 AAAA…"`,
    );
  const words = shellWords(command);
  const [type, key] = words.slice(words.findIndex((word) => /^(ssh-|ecdsa-|sk-)/.test(word)));
  try {
    parseHostKey(`${type} ${key}`);
  } catch (error) {
    throw new Error(`${at}: the key in KnownHostsCommand ${error instanceof Error ? error.message : error}`);
  }
  return `${type} ${key}`;
}

/** Parses a ProxyCommand: a jump host, the user's own command, or neither for a direct connection. */
function parseProxyCommand(
  at: string,
  command: string | undefined,
): { jump?: { target: SshTarget; given: Options }; proxyCommand?: string } {
  if (command === undefined) return {};
  const all = shellWords(command);
  const script = all.findIndex((word) => /(^|\/)dial\.sh$|^consortium\/dial$|^\$CONSORTIUM_DIAL$/.test(word));
  const dials = all[0] === "bash" && script > 0;
  if (dials && all[script + 1] === "tcp") return {};
  const [program, ...words] = dials ? all.slice(script + 2) : all;
  if (dials && program === "sh") return { proxyCommand: words[1]?.replace(/^exec /, "") ?? "" };
  const given = parseOptions(words.map((word) => word.replaceAll("%%", "%")));
  const destination = given.rest[0];
  if (program?.split("/").at(-1) !== "ssh" || destination === undefined)
    throw new Error(`${at}: the ProxyCommand is not of the form ssh -W %h:%p … user@jump`);
  const jump = parseDestination(destination);
  const inner = parseProxyCommand(at, given.proxyCommand);
  const target = {
    host: jump.host,
    port: Number(jump.port || given.port || 22),
    user: jump.user || given.user || userInfo().username,
    hostKey: pinned(`${at}: jump host ${destination}`, given.knownHostsCommand),
    ...(inner.jump === undefined ? {} : { jump: inner.jump.target }),
    ...localSettings(given, inner.proxyCommand),
  };
  return { jump: { given, target } };
}

function localSettings({ identityFile = "none" }: Options, proxyCommand: string | undefined) {
  return {
    ...(identityFile === "none" ? {} : { keyFile: identityFile }),
    ...(proxyCommand === undefined ? {} : { proxyCommand }),
  };
}

function login(key: "credentials" | "jumpCredentials", given: Options): ConnectionOptions {
  if (given.identityAgent !== undefined && given.identityAgent !== "SSH_AUTH_SOCK")
    return { [key]: { agentSocket: given.identityAgent } };
  return {};
}

/** Splits a command line as a POSIX shell does: quotes and backslashes, no expansions. */
export function shellWords(line: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  for (let i = 0; i < line.length; i += 1) {
    const c = line[i] ?? "";
    if (c === "'" || c === '"') {
      const end = line.indexOf(c, i + 1);
      word = (word ?? "") + line.slice(i + 1, end < 0 ? undefined : end);
      i = end < 0 ? line.length : end;
    } else if (c === "\\") {
      word = (word ?? "") + (line[i + 1] ?? "");
      i += 1;
    } else if (/\s/.test(c)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? "") + c;
  }
  return word === undefined ? words : [...words, word];
}
