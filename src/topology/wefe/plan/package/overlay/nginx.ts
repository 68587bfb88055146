import type { Finding } from "../../../../../config/findings.js";
import { keyFinding } from "../findings.js";
import { applyEdits, type TextEdit } from "./text-edits.js";
import type { Overlaid, OverlayChange } from "./types.js";

/** The new upstream of a location (WeFe deployment manual, 7.13). */
export interface Upstream {
  /** A segment of the location's path: `manager-website` matches `/manager-website/`. */
  readonly location: string;
  readonly host: string;
  /** `kept`: leave the port in the file unchanged. */
  readonly port: number | "kept";
}

/** A token of an nginx configuration. */
interface Token {
  readonly text: string;
  readonly from: number;
  readonly to: number;
  readonly line: number;
}

/** A `proxy_pass` and its enclosing location. */
interface ProxyPass {
  /** The path in the `location` directive. */
  readonly path: string;
  readonly url: Token;
}

/** The routing of a configuration. */
interface Routes {
  readonly passes: readonly ProxyPass[];
  /** Servers of each `upstream` block by its name, as they are written. */
  readonly groups: ReadonlyMap<string, readonly string[]>;
}

/**
 * Sets the host and port of `proxy_pass` in the given locations, preserving all other text. If `proxy_pass` refers to
 * an `upstream` block and the port is `kept`, the port of the block's only server is used.
 */
export function overlayNginx(file: string, text: string, upstreams: readonly Upstream[]): Overlaid {
  const { passes, groups } = routesOf(tokens(text));
  const changes: OverlayChange[] = [];
  const findings: Finding[] = [];
  const edits: TextEdit[] = [];
  for (const { location, host, port } of upstreams) {
    const matching = passes.filter(({ path }) => foldersOf(path).includes(location));
    if (matching.length === 0) findings.push(noLocation(file, location));
    for (const { path, url } of matching) {
      const parts =
        /^(?<quote>["']?)(?<scheme>https?:\/\/)(?<host>[^:/"'$]+)(?::(?<port>\d+))?(?<rest>[\s\S]*)$/.exec(
          url.text,
        )?.groups;
      const written = parts?.port === undefined ? "" : `:${parts.port}`;
      const group = groups.get(parts?.host ?? "");
      const kept = group === undefined ? written : portOf(group);
      if (parts === undefined || (port === "kept" && kept === undefined)) {
        findings.push(noAddress(file, path, url));
        continue;
      }
      const from = `${parts.host}${written}`;
      const to = `${host}${port === "kept" ? kept : `:${port}`}`;
      if (from === to) continue;
      edits.push({ from: url.from, to: url.to, text: `${parts.quote}${parts.scheme}${to}${parts.rest}` });
      changes.push({ file, key: `location ${path} proxy_pass`, from, to });
    }
  }
  return { text: applyEdits(text, edits), changes, findings };
}

/** Splits into words, quoted strings, `{`, `}` and `;`. Comments are dropped. */
function tokens(text: string): Token[] {
  const found: Token[] = [];
  const pattern =
    /#[^\n]*|"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|[{};]|(?:\\[\s\S]|\$\{[^}]*\}|[^\s{};\\])+/g;
  let line = 1;
  let counted = 0;
  for (const match of text.matchAll(pattern)) {
    line += text.slice(counted, match.index).split("\n").length - 1;
    counted = match.index;
    if (!match[0].startsWith("#"))
      found.push({ text: match[0], from: match.index, to: match.index + match[0].length, line });
  }
  return found;
}

/** Returns `:PORT` of an upstream's only server (ngx_http_upstream_module: the default is 80). */
function portOf([server, ...others]: readonly string[]): string | undefined {
  const match = /^[^:/"'$]+(:\d+)?$/.exec(server ?? "");
  return match === null || others.length > 0 ? undefined : (match[1] ?? ":80");
}

function routesOf(words: readonly Token[]): Routes {
  const passes: ProxyPass[] = [];
  const groups = new Map<string, string[]>();
  /** The open blocks. A `location` block records its path, and an `upstream` block records its servers. */
  const open: { readonly location?: string; readonly servers?: string[] }[] = [];
  let directive: Token[] = [];
  for (const word of words) {
    if (word.text === "{") {
      const [name, ...rest] = directive.map(({ text }) => text);
      const last = rest.at(-1) ?? "";
      const servers: string[] = [];
      if (name === "upstream") groups.set(last, servers);
      open.push(name === "location" ? { location: last } : name === "upstream" ? { servers } : {});
      directive = [];
    } else if (word.text === "}") {
      open.pop();
      directive = [];
    } else if (word.text === ";") {
      const [name, value] = directive;
      const path = open.findLast(({ location }) => location !== undefined)?.location;
      if (name?.text === "proxy_pass" && value !== undefined && path !== undefined)
        passes.push({ path, url: value });
      if (name?.text === "server" && value !== undefined) open.at(-1)?.servers?.push(value.text);
      directive = [];
    } else directive.push(word);
  }
  return { passes, groups };
}

/** Returns the segments of a location's path or pattern: `^/manager-service/(.*)$` has `manager-service`. */
function foldersOf(path: string): string[] {
  return path
    .replace(/^["']|["']$/g, "")
    .replace(/^\^|\$$/g, "")
    .split("/")
    .filter((folder) => folder !== "");
}

function noLocation(file: string, location: string): Finding {
  return keyFinding("overlay-place", { file, line: 1 }, `location /${location}/`, {
    message: `the file has no proxy_pass in a location /${location}/`,
    remedy: "check how this release of the package forwards these requests (WeFe deployment manual, 7.13)",
  });
}

function noAddress(file: string, path: string, url: Token): Finding {
  return keyFinding("overlay-place", { file, line: url.line }, `location ${path} proxy_pass`, {
    message: "has no replaceable host",
    found: url.text,
    allowed: "http://HOST:PORT",
    remedy: "use a literal address, because variables and upstreams with several servers are not supported",
  });
}
