/** Environment variables whose values are redacted from workflow reports. */
const secretVariables = [
  "PULUMI_CONFIG_PASSPHRASE",
  "PULUMI_ACCESS_TOKEN",
  "AWS_ACCESS_KEY_ID",
  "AWS_SECRET_ACCESS_KEY",
  "AWS_SESSION_TOKEN",
  "AZURE_STORAGE_KEY",
  "AZURE_STORAGE_SAS_TOKEN",
  "GOOGLE_CREDENTIALS",
  "SSH_PRIVATE_KEY",
  "GITHUB_TOKEN",
] as const;

/** Minimum length of a redacted value. Shorter values would match ordinary text. */
const minSecretLength = 4;
const blank = "[redacted]";

/** Returns the lines of all secret variables. They are sorted longest first, because one line may contain another. */
export function secretsOf(environment: Readonly<Record<string, string | undefined>>): string[] {
  const lines = secretVariables.flatMap((name) => (environment[name] ?? "").split("\n"));
  return [...new Set(lines.map((line) => line.trim()))]
    .filter((line) => line.length >= minSecretLength)
    .sort((a, b) => b.length - a.length);
}

/**
 * Redacts the given values, private keys and passwords in URLs. Pulumi masks its own secrets, but messages from other
 * programs may quote them.
 */
export function redact(text: string, secrets: readonly string[]): string {
  const known = secrets.reduce((rest, secret) => rest.replaceAll(secret, blank), text);
  return known
    .replace(/-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(-----END [A-Z ]*PRIVATE KEY-----|$)/g, blank)
    .replace(/(?<![a-z0-9+.-])([a-z0-9+.-]+:\/\/[^\s/:@]+):[^\s/@]+@/gi, `$1:${blank}@`);
}
