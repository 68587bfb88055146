/** The signature with which Pulumi marks a secret in the state (sdk/v3/go/common/resource/sig). */
const signatureKey = "4dabf18193072939515e22adb298388d";
const secretSignature = "1b47061264138c4ac30d75fd1eb44270";

const isSecret = (value: Readonly<Record<string, unknown>>) => value[signatureKey] === secretSignature;

/** Checks whether a value of an exported state is or contains a secret, encrypted or not. */
export function holdsSecret(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return isSecret(value as Readonly<Record<string, unknown>>) || Object.values(value).some(holdsSecret);
}

/**
 * Unwraps the plaintext secrets (`--show-secrets`) in a value of an exported state. An encrypted secret becomes
 * undefined. Use the result only for comparison and never print it.
 */
export function revealSecrets(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(revealSecrets);
  if (typeof value !== "object" || value === null) return value;
  const marked = value as Readonly<Record<string, unknown>>;
  if (isSecret(marked))
    return typeof marked.plaintext === "string" ? revealSecrets(JSON.parse(marked.plaintext)) : undefined;
  return Object.fromEntries(Object.entries(marked).map(([key, inner]) => [key, revealSecrets(inner)]));
}
