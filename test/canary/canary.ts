import { randomBytes } from "node:crypto";

/** A secret and all strings that would reveal it. */
export interface Canary {
  /** ID of an entry in `secretInputs`. */
  readonly input: string;
  /** The secret's name, e.g. `orderer0.example.com-tls-key`. */
  readonly name: string;
  /** Search strings; any match is a leak. None contains a tab, newline or colon. */
  readonly words: readonly string[];
}

/** Minimum length of a search string. Shorter strings would match by accident. */
const shortest = 16;

/** Generates a recognisable random value: `canary-<name>-<32 hex digits>`. */
export function newCanaryValue(name: string): string {
  return `canary-${name}-${randomBytes(16).toString("hex")}`;
}

/** Creates a canary from values that each reveal the secret. @throws Error if a value is too short to search for */
export function canaryOf(input: string, name: string, values: readonly string[]): Canary {
  return { input, name, words: [...new Set(values.flatMap(encodedForms))] };
}

/** Returns the value in plain text and as it appears at any offset in base64 or base64url. */
function encodedForms(value: string): string[] {
  if (value.length < shortest || /[\t\n:]/.test(value))
    throw new Error(`cannot search for a value of ${value.length} characters`);
  const encoded = [0, 1, 2].map((before) => {
    const text = Buffer.from("\0".repeat(before) + value).toString("base64");
    // The first and last characters also depend on the adjacent bytes.
    const first = [0, 2, 3][before] ?? 0;
    return text.slice(first).replace(/.={1,2}$/, "");
  });
  return [value, ...encoded, ...encoded.map((text) => text.replaceAll("+", "-").replaceAll("/", "_"))];
}

/**
 * Returns a line of a PEM private key that contains secret material. For an EC key, this is the first line. In OpenSSH
 * format it is the fourth, because the first three lines hold the public key.
 */
export function secretLine(pem: string): string {
  const lines = pem.split("\n").filter((line) => line !== "" && !line.startsWith("-----"));
  const line = pem.includes("BEGIN OPENSSH PRIVATE KEY") ? lines[3] : lines[0];
  if (line === undefined) throw new Error("no private key in PEM");
  return line;
}
