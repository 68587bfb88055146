/** Ports for the programs that tests start on loopback. */

import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:net";

const host = "127.0.0.1";

/** Below the ephemeral ports, which the kernel may give to any other socket before the program listens. */
const range = { from: 21_000, to: 30_000 };

/** Returns a free TCP port. The UDP port of the same number stays bound, which reserves it against parallel tests. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(range.from, range.to);
    const reservation = createSocket("udp4").unref();
    try {
      await once(reservation.bind(port, host), "listening");
      const probe = createServer().listen(port, host);
      await once(probe, "listening");
      await once(probe.close(), "close");
      return port;
    } catch (error) {
      reservation.close();
      if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    }
  }
}

export const freePorts = (count: number) => Promise.all(Array.from({ length: count }, freePort));
