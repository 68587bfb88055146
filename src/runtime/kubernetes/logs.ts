import type { LogLine, LogRange } from "../docker/logs.js";
import { limits } from "../limits.js";
import { Lines } from "../lines.js";
import type { Pod } from "../pod.js";
import { connectApi } from "./api.js";
import { pathOf } from "./paths.js";
import { liveName } from "./pods.js";

/**
 * Streams the log of a pod's container since its last start. Kubernetes does not separate stdout from stderr.
 * @throws ClusterError
 */
export async function* podLogs(
  pod: Pick<Pod, "name" | "cluster">,
  container: string,
  { since, tail }: LogRange,
  mode: "read" | "follow",
  signal: AbortSignal = AbortSignal.timeout(limits.lookSeconds * 1000),
): AsyncGenerator<LogLine> {
  const query = new URLSearchParams({
    container,
    timestamps: "true",
    ...(mode === "follow" ? { follow: "true" } : { limitBytes: String(limits.logBytes) }),
    ...(since === undefined ? {} : { sinceTime: since }),
    ...(tail === undefined ? {} : { tailLines: String(tail) }),
  });
  const path = `${pathOf(pod.cluster.namespace, "Pod", await liveName(pod))}/log?${query}`;
  const response = await (await connectApi(pod.cluster)).open(path, { signal });
  const lines = new Lines();
  for await (const chunk of response.setEncoding("utf8")) yield* lines.push(chunk).map(lineOf);
  const rest = lines.rest();
  if (rest !== "") yield lineOf(rest);
}

/** Returns the log as one string, without timestamps. */
export async function podLogText(
  pod: Pick<Pod, "name" | "cluster">,
  container: string,
  range: LogRange,
): Promise<string> {
  let all = "";
  for await (const { text } of podLogs(pod, container, range, "read")) all += `${text}\n`;
  return all;
}

/** Parses a log line. Converts the timestamp from the node's time zone to UTC, so that text order is time order. */
export function lineOf(line: string): LogLine {
  const [, seconds = "1970-01-01T00:00:00", fraction = "", zone = "Z", text = line] =
    /^(\d{4}-[\dT:-]{14})\.(\d+)(\S+) (.*)$/s.exec(line) ?? [];
  const utc = new Date(seconds + zone).toISOString().slice(0, 19);
  return { time: `${utc}.${fraction.padEnd(9, "0")}Z`, stream: "stdout", text };
}
