/** Environment variables whose values never leave a workflow: passphrase, tokens, cloud and login keys. */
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

/** Shorter values are not real secrets, and would redact much of the text. */
const minSecretLength = 4;
const blank = "[redacted]";

/** Returns an environment's secret values line by line, longest first because one may contain another. */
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
