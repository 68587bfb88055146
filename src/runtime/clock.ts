import type { Connection } from "./ssh/index.js";

/** Certificates are valid from their creation, so a server whose clock is behind rejects them. */
export const clockFailSeconds = 5;

/** How far another clock is ahead of this machine's. The true value is within `uncertainSeconds` of it. */
export interface ClockSkew {
  readonly aheadSeconds: number;
  readonly uncertainSeconds: number;
}

/** Number of clock samples. The fastest response is used, because the first is often slow. */
const clockSamples = 3;

/** A sample that is this exact needs no other. */
const exactSeconds = 0.2;

/** Compares a server's clock with this machine's. */
export async function measureClockSkew(connection: Connection): Promise<ClockSkew> {
  let best = await sampleClock(connection);
  for (let sample = 1; sample < clockSamples && best.uncertainSeconds > exactSeconds; sample++) {
    const next = await sampleClock(connection);
    if (next.uncertainSeconds < best.uncertainSeconds) best = next;
  }
  return best;
}

/** Like {@link measureClockSkew}, with one request. */
export async function sampleClock(connection: Connection): Promise<ClockSkew> {
  const sent = Date.now();
  const { stdout } = await connection.exec("date +%s.%N");
  return skewOf(Number.parseFloat(stdout), sent);
}

/** @param seconds the other clock's time, since 1970 @param sentMs when it was requested */
export function skewOf(seconds: number, sentMs: number): ClockSkew {
  const received = Date.now();
  return { aheadSeconds: seconds - (sentMs + received) / 2000, uncertainSeconds: (received - sentMs) / 2000 };
}
