/**
 * Reads the results of notifications from Alertmanager's log (notify/notify.go, 0.25 to 0.28). Its counters give no
 * reason, and do not show which attempt was the last.
 */

/** The result of the last notification through one integration of a receiver. */
export interface Delivery {
  /** For example `operators/webhook[0]`. */
  readonly integration: string;
  /** Why it failed. Absent if it was delivered. */
  readonly failure?: string;
}

/** An error may quote a secret URL or the receiver's response, so only these texts and a status code are reported. */
const reasons: readonly (readonly [pattern: RegExp, text: string])[] = [
  [/status code:? (\d{3})\b/, "HTTP $1"],
  [/x509: certificate signed by unknown/, "its certificate has an unknown CA; set monitoring.caFile"],
  [/x509: certificate has expired/, "its certificate has expired or is not yet valid"],
  [/x509: /, "its certificate is invalid, or is for another host"],
  [/tls: |STARTTLS/, "the TLS handshake failed"],
  [/dial tcp: lookup /, "its host name cannot be resolved"],
  [/connection refused/, "connection refused"],
  [/deadline exceeded|i\/o timeout|handshake timeout|no route to host|is unreachable/, "no response"],
  [/: ([45]\d\d) /, "SMTP $1"],
];

function reasonIn(error: string): string {
  const [reason = "see npx consortium logs alertmanager"] = reasons.flatMap(
    ([pattern, text]) => pattern.exec(error)?.[0].replace(pattern, text) ?? [],
  );
  return reason;
}

function fieldsOf(line: string): Partial<Record<string, string>> {
  const pairs = [...line.matchAll(/(?:^| )(\w+)=(?:"((?:[^"\\]|\\.)*)"|(\S*))/g)];
  return Object.fromEntries(
    pairs.map(([, key, quoted, bare]) => [key, quoted?.replace(/\\(.)/g, "$1") ?? bare]),
  );
}

/** Returns the last result of each of these integrations that has one. */
export function lastDeliveries(lines: readonly string[], integrations: readonly string[]): Delivery[] {
  const last = new Map<string, Pick<Delivery, "failure">>();
  for (const { msg, receiver, integration, err = "" } of lines.map(fieldsOf)) {
    const name = `${receiver}/${integration}`;
    if (msg === "Notify success") last.set(name, {});
    else if (msg?.startsWith("Notify attempt failed")) last.set(name, { failure: reasonIn(err) });
    else if (msg === "Notify for alerts failed")
      for (const part of err.split("; ")) {
        const [failed = "", error = ""] = part.split(": notify retry canceled");
        last.set(failed, { failure: reasonIn(error) });
      }
  }
  return integrations
    .filter((one) => last.has(one))
    .map((integration) => ({ integration, ...last.get(integration) }));
}
