/** Checks the isolated copies of the nodes that `backup rehearse` starts. */

import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import { readNodes } from "../../actions/fabric/ledger/stored-nodes.js";
import { DeliveryDenied } from "../../actions/fabric/organization-client.js";
import { byLabel, queryFabricNode, queryPeer } from "../../actions/fabric/probes/ledger.js";
import { shortReason } from "../../runtime/exchange.js";
import { withVolumes } from "../../runtime/volume.js";
import {
  isComplete,
  lackedByAll,
  type MissingWrite,
  storedCollections,
} from "../../topology/fabric/health/quorums/unreplicated.js";
import { awaitedFile } from "../../topology/fabric/plan/peer-start.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { deployedFabric } from "../../topology/fabric/state/status.js";
import type { Heights } from "../../topology/health/quorum/rules.js";
import { startCopy } from "../backup/start-copy.js";
import type { CommandContext } from "../command-context.js";
import type { Rehearsal, RehearsedNode } from "../command-hooks.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";
import { aloneCommand, KafkaRehearsal } from "./kafka-rehearsal.js";
import { readOperations } from "./operations.js";
import { readMissing, writeText } from "./private-data-gaps.js";

type Context = Pick<CommandContext, "connections"> & { readonly plan: PlanWithFabric };

/** The private writes up to a backup's block that one peer's copy lacks. */
interface PeerGaps {
  readonly peer: string;
  readonly channel: string;
  readonly height: number;
  readonly missing: MissingWrite[];
}

/** Returns the checks of one rehearsal. */
export function fabricRehearsal(stackRef: StackRef, context: Context): Rehearsal {
  const gaps: PeerGaps[] = [];
  /** The channels whose saved configuration denies today's readers, as after a CA rotation. */
  const denied = new Set<string>();
  const kafka = new KafkaRehearsal();
  const withoutLedger: Readonly<Record<string, Rehearsal["check"]>> = {
    kafka: (node) => kafka.checkBroker(node),
    zookeeper: (node) => kafka.checkZooKeeper(node),
    "fabric-ca": checkFabricCa,
  };
  return {
    covers: ({ role }) => ["orderer", "peer", ...Object.keys(withoutLedger)].includes(role),
    commandOf: aloneCommand,
    async check(node) {
      const check = withoutLedger[node.copy.role];
      if (check) return check(node);
      const problems = await checkHashes(context, node);
      if (problems.length > 0) return problems;
      let heights: Heights = {};
      const failure = await startCopy(node, async () => {
        // An orderer too completes a TLS handshake only after it has opened its ledgers.
        const response = await queryPeer(node.service, node.member);
        heights = response.heights;
        return response.serves ? undefined : (response.replay ?? "is starting");
      });
      if (failure !== undefined) return [failure];
      if (node.copy.role === "orderer") kafka.addOrderer(await readOffsets(node));
      for (const { ledger: channel, number } of node.blocks) {
        const found = heights[channel] ?? 0;
        if (found <= number) problems.push(`${channel} has the height ${found}, and lacks block ${number}`);
        else if (node.copy.role === "peer") {
          const own: PeerGaps = { peer: node.copy.name, channel, height: number + 1, missing: [] };
          const range = { ...own, first: 0, dial: node.service.dial };
          await readMissing(await readOperations(stackRef), range, (write) => own.missing.push(write)).then(
            () => gaps.push(own),
            (error: unknown) =>
              error instanceof DeliveryDenied
                ? denied.add(channel)
                : problems.push(`${channel} cannot be read: ${shortReason(error)}`),
          );
        }
      }
      return problems;
    },
    async conclude(skipped) {
      const status = await openStack(stackRef).status();
      const problems = kafka.compare();
      const unchecked = [...denied].map(
        (channel) =>
          `the private data of ${channel} (its saved configuration does not admit the current users)`,
      );
      const readable = gaps.filter(({ channel }) => !denied.has(channel));
      for (const [channel, peers] of Map.groupBy(readable, (one) => one.channel)) {
        const heights = (peer: string) => ({ [peer]: { [channel]: peers[0]?.height ?? 0 } });
        const storedBy = (peer: string) =>
          storedCollections(context.plan.networks.fabric, status, { peer, channel }, heights(peer));
        const { peers: members = [] } = deployedFabric(status).channels.get(channel)?.applied ?? {};
        // The snapshot of a peer that has been removed may have what the others lack.
        const unread = skipped.filter((name) => members.includes(name)).flatMap(storedBy);
        const lacked = lackedByAll(peers.map(({ peer, missing }) => ({ missing, stored: storedBy(peer) })));
        const lost = lacked.filter(({ collection, block }) =>
          unread.every((data) => isComplete(data, new Map([[collection, block]]))),
        );
        problems.push(...lost.map((one) => `no peer has the private data of ${writeText(channel, one)}`));
        if (lost.length < lacked.length)
          unchecked.push(`the private data of ${channel} that only a removed peer may have`);
      }
      return { problems, unchecked };
    },
  };
}

/** The server also listens if it cannot open its database. Only its log says so. */
async function checkFabricCa(node: RehearsedNode): Promise<string[]> {
  const failure = await startCopy(node, async () =>
    (await node.service.searchLog("Listening on https")) === "" ? "is starting" : undefined,
  );
  if (failure !== undefined) return [failure];
  const error = await node.service.searchLog("Error occurred initializing database");
  return error === "" ? [] : [error.trim()];
}

/** Returns the Kafka offset in the last block of each channel. Empty for other consensus types. @throws Error */
async function readOffsets({ copy, service, member }: RehearsedNode): Promise<Record<string, number>> {
  const response = await queryFabricNode(service, member, (metrics) => ({
    offsets: byLabel(metrics, "consensus_kafka_last_offset_persisted", "channel"),
  }));
  if ("offsets" in response) return response.offsets;
  throw new Error(`the copy of ${copy.name} has stopped responding: ${response.problem}`);
}

/** Reads the hashes from the volume, because an orderer without a quorum delivers no block. */
function checkHashes(
  { plan: { networks }, connections }: Context,
  { plan, blocks }: RehearsedNode,
): Promise<string[]> {
  const { orderers, peers } = ledgerVolumes({ ...plan, networks });
  return withVolumes(connections, "write", async (open) => {
    const [node] = await readNodes(peers.length > 0 ? "peer" : "orderer", [...orderers, ...peers], open);
    if (!node?.shell || node.problem) return [`its ledgers cannot be read: ${node?.problem}`];
    // The copy can fetch no block.
    await node.shell(`rm -f ${awaitedFile}`);
    const problems: string[] = [];
    for (const { ledger, number, hash } of blocks) {
      const found = await node.ledgers.get(ledger)?.hashAt(number).catch(shortReason);
      if (found !== hash)
        problems.push(`block ${number} of ${ledger} must have hash ${hash}, found: ${found ?? "no ledger"}`);
    }
    return problems;
  });
}
