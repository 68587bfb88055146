import { once } from "node:events";
import { InvalidArgumentError } from "commander";
import { UsageError } from "../../operations/errors.js";
import type { CliCommand } from "../command.js";

export const dashboard: CliCommand<{ readonly port?: number }> = {
  name: "dashboard",
  summary: "Serve a read-only web page with health and a block browser",
  details: `
Serves the page on 127.0.0.1 until you press Ctrl-C, and prints its address with a new token. The page shows the data of
status, block and tx, and needs the same access. It deploys nothing, and loads nothing from the internet.

Examples:
  npx consortium dashboard --stack prod
  npx consortium dashboard --stack prod --port 8080

Exit status:
  0  stopped with Ctrl-C
  2  the stack file is invalid, or the port is in use`,
  needs: "stack",
  configure: (command) =>
    command.option("--port <number>", "port on 127.0.0.1 (default: a free one)", (text) => {
      if (!/^\d{1,5}$/.test(text) || Number(text) > 65_535)
        throw new InvalidArgumentError("expected a port, such as 8080");
      return Number(text);
    }),
  async run({ stackRef, options: { port = 0 }, show }) {
    const [{ serveDashboard }, { stackSource }] = await Promise.all([
      import("../dashboard/server.js"),
      import("../dashboard/source.js"),
    ]);
    const closed = new AbortController();
    const source = stackSource(stackRef, closed.signal);
    await source.network({});
    const { url, server } = await serveDashboard(source, port).catch((error: NodeJS.ErrnoException) => {
      if (error.syscall !== "listen") throw error;
      throw new UsageError(
        `cannot listen on port ${port} (${error.code}). Choose another --port, or omit it`,
      );
    });
    show(
      `stack ${stackRef.stack}: open ${url}\nAnyone on this machine who has this address can read the ledgers. Press Ctrl-C to stop.\n`,
    );
    await Promise.race([once(process, "SIGINT"), once(process, "SIGTERM")]);
    closed.abort();
    server.close();
    server.closeAllConnections();
    return {};
  },
};
