/**
 * Detects passwords, keys and tokens by their names and forms, in the settings and in a vendor's package. In a package,
 * an ambiguous value counts as a credential. That is harmless, because it is only hidden and still works.
 */
import { redactCredentials } from "./findings.js";

/** Words in a key that mean a credential, also at the end of a longer word (`MYSQLPASSWORD`, `requirepass`). */
const wordPattern =
  /(?:passwords?|passwd|passphrase|pwd|secrets?|tokens?|credentials?|(?:api|access|private|secret)key)\d*$|^(?:pass|pw|pin|psk|sas|private|auth|authorization|masterauth)\d*$|(?<!by|com)pass$/;

/** Words that mark a credential if `key` follows them. Other uses, such as public key or primary key, do not match. */
const keyKinds =
  /^(?:access|account|aes|api|app|application|des|encrypt|encryption|hmac|jwt|licen[cs]e|master|private|rsa|secret|sign|signing|sm4|ssh)$/;

/** Boolean values, e.g. of `MYSQL_ALLOW_EMPTY_PASSWORD`. */
const booleanValues = /^(?:true|false|yes|no|on|off)$/i;

/** A variable reference that a shell or a framework expands. The credential itself is elsewhere. */
const reference = /^["']?(?:\$\w+|\$?\$\{[^}]*\}|\$\([^)]*\))["']?$/;

/** nginx directives that forward a request. */
const nginxPass = /\b(?:proxy|fastcgi|grpc|scgi|uwsgi)_pass$/;

const wordsOf = (key: string) =>
  key
    .replaceAll(/([a-z0-9])([A-Z])/g, "$1 $2")
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== "");

/** Checks whether an environment variable, property or option name denotes a credential. */
export function namesCredential(key: string): boolean {
  if (nginxPass.test(key)) return false;
  const words = wordsOf(key);
  return words.some(
    (word, at) => wordPattern.test(word) || (/^keys?$/.test(word) && keyKinds.test(words[at - 1] ?? "")),
  );
}

/** Checks whether the value of a key is or contains a credential. */
export function isCredential(key: string, value: string): boolean {
  if (maskText(value) !== value) return true;
  if (value === "" || booleanValues.test(value) || reference.test(value)) return false;
  // The path to a credential is not itself secret: `MYSQL_ROOT_PASSWORD_FILE=/run/secrets/root`.
  const place = /(?:file|path|dir|folder|location)$/i.test(key) && /^(?:[\w.-]*:)?\.{0,2}\//.test(value);
  return namesCredential(key) && !place;
}

/** Last words of a name that describes a credential, or a token of a ledger, e.g. `TOKEN_TTL` and `AWS_ACCESS_KEY_ID`. */
const properties = new Set(
  `address algorithm audience class collection collections count days decimals dir duration enabled endpoint expiration
  expiry file header host id interval issuer length lifetime limit mechanism method mode ms name path policy port protocol
  provider required seconds size supply symbol timeout ttl type uri url user username version`.split(/\s+/),
);

/** Values that select a kind of authentication or visibility, e.g. of Kafka's `ssl.client.auth`. */
const modes = /^(?:none|need|want|requested|required|optional|basic|enabled|disabled|[01])$/i;

function isSecretPair(key: string, value: string): boolean {
  const words = wordsOf(key);
  const isCount = /^\d+$/.test(value) && words.includes("tokens");
  const isPath = /^\/[\w.-]+\/[\w./-]+$/.test(value) && /key$/i.test(key);
  const isHarmless = value === "" || [booleanValues, modes, reference].some((form) => form.test(value));
  return namesCredential(key) && !properties.has(words.at(-1) ?? "") && !isCount && !isPath && !isHarmless;
}

/** Checks whether a text has a private key, or a URL with a password. */
export function holdsKeyOrLogin(text: string): boolean {
  return /-----BEGIN [A-Z ]*PRIVATE KEY|:\/\/[^\s/@:]*:[^\s/@$][^\s/@]*@/.test(text);
}

/** Like {@link isCredential}, but without the ambiguous values, because the user is refused for it. */
export function holdsCredential(key: string, value: string): boolean {
  if (holdsKeyOrLogin(value) || redactCredentials(value) !== value) return true;
  return isSecretPair(key, value) || maskPairs(value, isSecretPair) !== value;
}

/** The placeholder for a masked credential. */
const mask = "***";

/**
 * Patterns that find a credential in a text, e.g. a command, a URL or Java options. The last group is the credential.
 * Each pattern starts at a word boundary and stops before its next possible match, so that matching takes linear time.
 */
const credentialPatterns: readonly RegExp[] = [
  // scheme://user:PASSWORD@host
  /((?<![\w+.-])[\w+.-]+:\/\/[^\s/@:]*:)([^\s/@]+)(?=@)/gi,
  // mysql -pPASSWORD, mysqladmin, mysqldump, mariadb, mariadb-admin
  /(\b(?:mysql|mariadb)(?:(?!\b(?:mysql|mariadb))[^|;&])*?\s-p)(?!\s)(\S+)/gi,
  // redis-cli -a PASSWORD, mongosh -p PASSWORD
  /(\bredis-cli\b(?:(?!\bredis-cli\b)[^|;&])*?\s-a\s*)(\S+)/gi,
  /(\bmongo(?:(?!\bmongo)[^|;&])*?\s-p\s*)(\S+)/gi,
  // curl -u user:PASSWORD
  /(\s(?:-u|--user)[\s=]*[^\s:]+:)(\S+)/gi,
  // Authorization: Basic …
  /(\b(?:basic|bearer)\s+)([\w+/=.~-]{8,})/gi,
];

/** The key and separator of `key=value`, `key: value` and `--key value`, anywhere in a text. */
const keys = /(?<![\w.-])([\w.-]+)(["']?[^\S\n]*[=:][^\S\n]*|\s+)/g;

/** A value after its key. */
const values = /"[^"\n]*"|'[^'\n]*'|[^\s&;,"'})]+/y;

/** Masks every credential that can be recognised by a pattern. */
export function maskText(text: string): string {
  const byForm = credentialPatterns.reduce(
    (masked, place) =>
      masked.replace(place, (whole, before: string, found: string) =>
        reference.test(found) ? whole : `${before}${mask}`,
      ),
    text,
  );
  return maskPairs(byForm, (_, value) => !booleanValues.test(value) && !reference.test(value));
}

function maskPairs(text: string, isSecret: (key: string, value: string) => boolean): string {
  let masked = "";
  let at = 0;
  for (const { 0: whole, 1: key = "", 2: separator = "", index } of text.matchAll(keys)) {
    // Skip a key that is part of the previous masked value.
    if (index < at) continue;
    const from = index + whole.length;
    // Two words in a row are a pair only if the first is an option: `--requirepass PASSWORD`.
    const paired = /\S/.test(separator) || (key.startsWith("-") && text[from] !== "-");
    // Read the value only for a credential key, because a value may be as long as the whole text.
    const value = paired && namesCredential(key) ? valueAt(text, from) : "";
    if (value === "" || !isSecret(key, value)) continue;
    masked += text.slice(at, from) + mask;
    at = from + value.length;
  }
  return masked + text.slice(at);
}

function valueAt(text: string, from: number): string {
  values.lastIndex = from;
  return values.exec(text)?.[0] ?? "";
}

/** The separator that joins a command's words. It is whitespace, so that the patterns still match `--option value`. */
const wordSeparator = "\f";

/**
 * Masks the credentials in a command: those that match a pattern, and the known values.
 * @param known values that are credentials
 */
export function maskWords(words: readonly string[], known: Iterable<string>): string[] {
  const longestFirst = [...new Set(known)].sort((a, b) => b.length - a.length);
  const text = longestFirst.reduce(
    (masked, value) => masked.replaceAll(value, mask),
    words.join(wordSeparator),
  );
  return words.length === 0 ? [] : maskText(text).split(wordSeparator);
}
