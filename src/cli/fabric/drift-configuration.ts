import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { Deadline } from "../../runtime/poll.js";
import { ChannelReader } from "../../steps/fabric/channel-reader.js";
import { OrdererClient } from "../../steps/fabric/orderer-client.js";
import type { ConfigureChannelSpec, Operations } from "../../steps/fabric/specs.js";
import { channelRoot, configOf } from "../../topology/fabric/blocks/index.js";
import { configDrift } from "../../topology/fabric/drift/configuration.js";
import { reasonOf } from "../operations/drift-read.js";
import { type StateExport, stepsOf } from "../operations/state.js";
import type { ChainDrift } from "./drift-chain.js";

/** Compares the verified configuration of each channel, including the system channel, with the last applied one. */
export function configurationDrift(
  { administrators }: Operations,
  state: StateExport,
): Promise<ChainDrift[]> {
  const specs = stepsOf(state).flatMap(({ step, spec }) =>
    step === "configure-channel" ? [spec as unknown as ConfigureChannelSpec] : [],
  );
  return ConnectionPool.during((connections) =>
    Promise.all(
      specs.map(async (spec): Promise<ChainDrift> => {
        const { channel, kind, wanted, managed, orderers } = spec;
        try {
          if (!administrators) throw new Error("the stack outputs contain no orderer admin; run pulumi up");
          const clients = orderers.map(
            (one) => new OrdererClient(one, administrators.sender, createRuntime(connections)),
          );
          const block = await new ChannelReader(spec, clients, new Deadline(60)).configBlock();
          // A missing application channel is not reported here, because the peer queries report it.
          if (!block && kind === "system") throw new Error("not found on the orderers");
          const found = block
            ? configDrift(channel, configOf(block).root, channelRoot(wanted, kind), managed)
            : [];
          return {
            drift: found.map((one) => ({ server: orderers[0]?.server.name ?? "", ...one })),
            notAsked: [],
          };
        } catch (error) {
          return { drift: [], notAsked: [{ what: `channel ${channel}`, reason: reasonOf(error) }] };
        }
      }),
    ),
  );
}
