import type { SshPool } from "../../../src/runtime/ssh/pool.js";
import type { ProviderPackage } from "../rpc/kind.js";
import { copyKind } from "./copy.js";
import { localKind } from "./local.js";
import { remoteKind } from "./remote.js";

/** Creates the command provider. */
export function commandPackage(version: string, pool: SshPool): ProviderPackage {
  return {
    name: "command",
    version,
    instance: () => ({
      kinds: {
        "command:local:Command": localKind(),
        "command:remote:Command": remoteKind(pool),
        "command:remote:CopyToRemote": copyKind(pool),
      },
    }),
  };
}
