/**
 * The certificates that applications hold. Each export leaves a signal with its certificate's expiry on every server, or in
 * the namespace. `status`, `maintain` and the evaluating exporter read the same signals.
 */

import { signalPrefix } from "../plan/monitoring/signals.js";

/** An identity that a command can export. */
export interface Exportable {
  /** The name of its certificate in the stack output `certificates`. */
  readonly certificate: string;
  /** The command that exports its renewed certificate, without the program and `--stack`. */
  readonly command: string;
  /** Fingerprints of its revoked keys. Default: none. */
  readonly revokedKeys?: readonly string[];
}

/** One server's or namespace's signals. They are untrusted. */
export type Signals = Readonly<Record<string, unknown>>;

export const exportPrefix = `${signalPrefix}export.`;

/** A key of a ConfigMap has only these characters. */
const signalsOf = (certificate: string) => `${exportPrefix}${certificate.replace(/[^\w.-]/g, "_")}.`;

/** Names the signal of the newest export with this key. @param key its fingerprint, as `sha256:HASH` */
export const exportSignal = (certificate: string, key: string): string => signalsOf(certificate) + keyId(key);

/** Returns the end of that name. */
export const keyId = (key: string): string => key.slice("sha256:".length).slice(0, 16);

/** A certificate has whole seconds, whereas the stack output may have fractions. */
export const roundingMs = 1000;

/**
 * Returns an identity's newest export whose key is not revoked, or undefined if there is none. A server that was off has an
 * earlier one. A time after the current certificate's is ignored, so that no server can end the alert beyond one renewal.
 * @param issuedMs the expiry of the identity's current certificate
 */
export function newestExport(
  { certificate, revokedKeys = [] }: Omit<Exportable, "command">,
  issuedMs: number,
  replicas: readonly Signals[],
): { readonly signal: string; readonly expiresMs: number } | undefined {
  const prefix = signalsOf(certificate);
  const revoked = revokedKeys.map((key) => exportSignal(certificate, key));
  const isOwn = (signal: string) =>
    signal.startsWith(prefix) && /^[0-9a-f]{16}$/.test(signal.slice(prefix.length));
  return replicas
    .flatMap((signals) => Object.entries(signals))
    .filter(([signal]) => isOwn(signal) && !revoked.includes(signal))
    .flatMap(([signal, expiresMs]) => (typeof expiresMs === "number" ? { signal, expiresMs } : []))
    .filter(({ expiresMs }) => expiresMs > 0 && expiresMs <= issuedMs + roundingMs)
    .sort((a, b) => b.expiresMs - a.expiresMs)[0];
}

/** Returns the {@link Exportable.command} of a bundle. @param selection the arguments of `sdk` that select its identity */
export const bundleCommand = (selection: string): string =>
  `sdk ${selection} --certificate-only --out BUNDLE`;

/** The name of the certificate with which another Prometheus scrapes the exporters. */
export const monitoringClient = "monitoring client";
