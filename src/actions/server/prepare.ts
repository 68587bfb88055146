import { once } from "node:events";
import { createReadStream } from "node:fs";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { limits, scaled } from "../../runtime/limits.js";
import { logProgress } from "../../runtime/scope.js";
import { asRoot, outputOf } from "../../runtime/shell.js";
import { quote } from "../../runtime/ssh/quote.js";
import type { Action } from "../action.js";
import { type RemoveArgs, removeScript } from "../teardown/remove-script.js";
import { detectEngine, installationPaths } from "./engine.js";

/** The input of a server's preparation, and of its removal. */
export interface PrepareServerSpec extends RemoveArgs {
  readonly server: Host;
  /** The idempotent script for `sh -s` as root. `drift` and `recover update` read it from the state. */
  readonly script: string;
  /** Archive of Docker's static binaries, relative to the project directory. */
  readonly archive?: string | undefined;
}

/** Runs the preparation script. First uploads the archive if the server has no Docker Engine. */
export const prepareServer: Action<PrepareServerSpec> = {
  run: ({ server, script, archive }) =>
    ConnectionPool.during(async (connections) => {
      const query = `${detectEngine()}\necho "$engine"\n`;
      if (archive && (await connections.runAsRoot(server, "looking for Docker", query)).trim() === "none") {
        const paths = installationPaths();
        const receive = `mkdir -p ${quote(paths.directory)} && cat >${quote(paths.archive)}`;
        const stdin = createReadStream(archive);
        await once(stdin, "open");
        const options = { stdin, timeoutSeconds: limits.transferSeconds };
        const sent = await (await connections.to(server)).exec(asRoot(server.ssh.user, receive), options);
        outputOf(server.name, `uploading ${archive}`, sent);
      }
      const timed = `start_seconds=${scaled(60)}\n${script}`;
      const printed = await connections.runAsRoot(
        server,
        "preparing the server",
        timed,
        limits.installSeconds,
      );
      logProgress(printed.trimEnd());
    }),
};

/** Removes what the preparation created, unless the server still has containers or volumes of the stack. */
export const releaseServer: Action<PrepareServerSpec> = {
  run: (spec) =>
    ConnectionPool.during(async (connections) => {
      const what = "removing the stack's files";
      logProgress((await connections.runAsRoot(spec.server, what, removeScript(spec))).trimEnd());
    }),
};
