import { type BrokerServer, serveBroker } from "../../../src/runtime/ssh/broker.js";
import { brokerVariable } from "../../../src/runtime/ssh/dial.js";
import type { SshPool } from "../../../src/runtime/ssh/pool.js";
import type { ProviderPackage } from "../rpc/kind.js";
import { copyKind } from "./copy.js";
import { localKind } from "./local.js";
import { remoteKind } from "./remote.js";

/** Creates the command provider. Local commands reuse the shared SSH connections through a broker. */
export function commandPackage(version: string, pool: SshPool): ProviderPackage & { close(): Promise<void> } {
  let broker: Promise<BrokerServer> | undefined;
  const environment = async () => {
    broker ??= serveBroker(pool);
    return { [brokerVariable]: (await broker).path };
  };
  return {
    name: "command",
    version,
    instance: () => ({
      kinds: {
        "command:local:Command": localKind(environment),
        "command:remote:Command": remoteKind(pool),
        "command:remote:CopyToRemote": copyKind(pool),
      },
    }),
    async close() {
      await (await broker)?.close();
    },
  };
}
