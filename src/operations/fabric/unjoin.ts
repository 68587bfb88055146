import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import { readNodes } from "../../actions/fabric/ledger/stored-nodes.js";
import { withVolumes } from "../../runtime/volume.js";
import { storedCollections } from "../../topology/fabric/health/quorums/unreplicated.js";
import { hasFabric } from "../../topology/fabric/plan/types.js";
import { wavesOf } from "../../topology/health/waves.js";
import { queryHeights } from "../inspect/heights.js";
import { type OperationRequest, operation, Refused } from "../operation.js";
import { startGuards } from "../power/power.js";
import { planRestart, rollingRestart } from "../power/rolling-restart.js";
import { lastCopyRefusal } from "../recovery/last-copies.js";
import { selectService } from "../selection.js";
import { openStack } from "../stack/open.js";
import { operationsOf } from "../target.js";
import { offlineCommand } from "./command-hooks.js";
import { withoutCopy } from "./private-data.js";

/** Deletes the ledger of a channel from a peer that `pulumi up` has taken off it. */
export const unjoinOperation = operation("channel unjoin", {
  async observe(
    request: OperationRequest,
    { channel, peer }: { readonly channel: string; readonly peer: string },
  ) {
    const { context, observed } = request;
    const { plan, connections } = context;
    const service = selectService(plan, peer);
    const { name, owner } = service;
    const planned = plan.networks.fabric?.channels.find((one) => one.name === channel);
    const heights = await queryHeights(context);
    if (!hasFabric(plan) || !planned?.paused?.includes(name) || Object.hasOwn(heights[name] ?? {}, channel))
      throw new Refused(
        `${channel} is not paused on ${name}. List only the other peers in fabric.channels.${channel}.peers.${owner}, and run pulumi up`,
      );
    const [stored] = await withVolumes(connections, "read", (open) =>
      readNodes(
        "peer",
        ledgerVolumes(plan).peers.filter((one) => one.name === name),
        open,
      ),
    );
    if (stored?.problem)
      throw new Refused(`the ledgers of ${name} cannot be read: ${stored.problem}. Run npx consortium check`);
    const height = stored?.ledgers.get(channel)?.height;
    const status = await openStack(observed).status();
    const complete = Object.entries(heights).filter(([, one]) => (one[channel] ?? 0) >= (height ?? 0));
    const collections = storedCollections(
      plan.networks.fabric,
      status,
      { peer: name, channel },
      Object.fromEntries(complete),
    );
    const lastCopies = height === undefined ? [] : await withoutCopy(request, collections);
    const waves = wavesOf(plan, [service]);
    const ledger =
      height === undefined ? undefined : { height, lastCopies, ...(await planRestart(waves, context)) };
    return { channel, service, waves, ledger };
  },
  refusals: ({ service, ledger }) =>
    ledger ? [...ledger.refused, ...lastCopyRefusal(service.name, ledger.lastCopies)] : [],
  procedure({ channel, service, waves, ledger }, { stackRef, context }) {
    const { stack } = stackRef;
    const { plan, connections } = context;
    const { name } = service;
    if (!ledger) return { intent: [`stack ${stack}: ${name} has no ledger of ${channel}`] };
    const { height, warnings } = ledger;
    const unjoin = () =>
      operationsOf(plan).dropState(
        service,
        offlineCommand(plan.stack, service, `unjoin -c ${channel}`),
        connections,
      );
    return {
      intent: [
        `stack ${stack}: restart ${name}, and delete its ${height} blocks, state and private data of ${channel}`,
        ...warnings.map((one) => `warning: ${one}`),
      ],
      confirm: { question: "Type the channel's name to delete this ledger:", answer: channel },
      audit: { channel, peer: name },
      lease: { services: [service], others: "all" },
      phases: [
        {
          name: "unjoin",
          run: async () =>
            rollingRestart(waves, context, () => {}, {
              whileStopped: new Map([[name, unjoin]]),
              guards: await startGuards(stackRef, context),
            }),
        },
      ],
      finish: async () => ({ text: `${name} has left ${channel}\n` }),
    };
  },
});
