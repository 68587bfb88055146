import { ledgerVolumes } from "../../steps/fabric/ledger-volumes.js";
import { usesBrokers } from "../../topology/fabric/ordering/traits.js";
import { unreplicatedData } from "../../topology/fabric/quorums/unreplicated.js";
import { hasFabric } from "../../topology/fabric/with-fabric.js";
import type { CommandHooks } from "../command-hooks.js";
import type { StateExport } from "../operations/state.js";
import { chaincodesToCall, probeChaincodes } from "./call-chaincodes.js";
import { chainDrift } from "./drift-chain.js";
import { desiredChannels } from "./drift-channels.js";
import { examinePeers } from "./examine-peers.js";
import { hasFabricOperations, type StackOperations } from "./operations.js";
import { dropCommand, dropDatabases } from "./rebuild-state.js";

/** Fabric's hooks for the generic commands. */
export const fabricCommandHooks: CommandHooks = {
  dropDerived: (stack, service) =>
    service.role === "peer"
      ? { script: dropDatabases(stack, service), command: dropCommand(service) }
      : undefined,
  unreplicated: ({ networks: { fabric } }, { name }, running) =>
    fabric ? unreplicatedData(fabric, name, running) : [],
  async removeMember(leaving) {
    if (leaving.service.role !== "orderer") return;
    // Loaded on demand, so that other commands do not load Fabric's protocol.
    const { leaveChannels } = await import("./leave-channels.js");
    await leaveChannels(leaving);
  },
  async clients(plan, place) {
    const consensus = plan.networks.fabric?.ordering.consensus;
    if (!consensus || !usesBrokers(consensus) || consensus.messagingTls === undefined) return undefined;
    // Loaded on demand: a network without TLS does not wait for the CLI.
    const { readOperations } = await import("./operations.js");
    return (await readOperations(place)).messaging;
  },
  call(plan, place, running) {
    const chaincodes = chaincodesToCall(plan);
    return chaincodes.length === 0 ? undefined : probeChaincodes(plan, place, chaincodes, running);
  },
  async examine(plan, services, runtime, open) {
    if (!hasFabric(plan)) return [];
    const { examineLedgers } = await import("./examine-ledgers.js");
    const selected = services.map(({ name }) => name);
    const found = [
      examinePeers(plan, services, runtime),
      examineLedgers(ledgerVolumes(plan), selected, { runtime, open }),
    ];
    return (await Promise.all(found)).flat();
  },
  driftSubject: ({ networks: { fabric } }) => (fabric ? "channels" : undefined),
  async drift({ networks: { fabric } }, state: StateExport, outputs, running) {
    if (fabric && running.length === 0)
      return { drift: [], notAsked: [], notShown: ["channels: no running service to query"] };
    const { operations } = outputs as { readonly operations?: StackOperations };
    const found =
      operations && hasFabricOperations(operations)
        ? (
            await Promise.all([
              import("./drift-configuration.js").then((loaded) =>
                loaded.configurationDrift(operations, state),
              ),
              chainDrift(operations, desiredChannels(state), running),
            ])
          ).flat()
        : [];
    const notShown =
      fabric && !operations
        ? ['channels: the stack output "operations" is missing; complete a pulumi up first']
        : [];
    return {
      drift: found.flatMap(({ drift }) => drift),
      notAsked: found.flatMap(({ notAsked }) => notAsked),
      notShown,
    };
  },
};
