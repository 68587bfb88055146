import { ConnectionPool } from "../runtime/connection-pool.js";
import type { Host } from "../runtime/host.js";
import { commandLine } from "../runtime/ssh/index.js";
import type { Action } from "./action.js";

/** A server's restic image. `backup` and `restore` read it from the state. */
export interface ResticImageSpec {
  readonly server: Host;
  /** The image's ID on that server. */
  readonly image: string;
}

/** Checks that the image has a shell and a restic that can restore. */
export const checkResticImage: Action<ResticImageSpec> = {
  run: ({ server, image }) =>
    ConnectionPool.during(async (connections) => {
      const command = [
        "docker",
        "run",
        "--rm",
        "--network=none",
        "--log-driver=none",
        "--entrypoint=sh",
        image,
        "-c",
        "restic version",
      ];
      const printed = await connections.runAsRoot(server, "running the restic image", commandLine(command));
      const [, major, minor] = /^restic (\d+)\.(\d+)/.exec(printed) ?? [];
      if (!(Number(major) > 0 || Number(minor) >= 17))
        throw new Error(
          `${server.name}: the restic image must have restic 0.17 or later. Set images.references.restic to such an image`,
        );
    }),
};
