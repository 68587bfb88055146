import { desiredDefinition } from "../../../../protocols/fabric/definition.js";
import type { StoredAction } from "../../../../state/actions.js";
import type { Status } from "../../../../state/status.js";
import { deployedIn } from "../../changes/history/records.js";
import type { ApproveSpec, CommitSpec } from "../../state/specs.js";
import { deployedFabric } from "../../state/status.js";
import type { DesiredChaincode, DesiredChannel } from "./channel.js";

/** Returns the channels as the last updates applied them. A channel can be recreated only with Kafka ordering. */
export function desiredChannels(status: Status): DesiredChannel[] {
  const deployed = deployedFabric(status);
  const channels = new Set(deployed.joins.map(({ spec }) => spec.channel));
  return [...channels].map((channel) => {
    const own = <One extends StoredAction<{ readonly channel: string }, unknown>>(actions: readonly One[]) =>
      actions.filter(({ spec }) => spec.channel === channel);
    const joins = own(deployed.joins).map(({ spec }) => spec);
    const [creation] = own(deployed.creations);
    return {
      name: channel,
      ...(creation && { madeBy: creation.name }),
      server: joins[0]?.adminContext.server.name ?? "",
      anchors: Object.fromEntries(
        own(deployed.anchors).map(
          ({
            spec: {
              adminContext: { organization },
              anchors,
            },
          }) => [
            organization.name,
            { mspId: organization.mspId, anchors: anchors.map(({ host, port }) => `${host}:${port}`) },
          ],
        ),
      ),
      members: Object.fromEntries(
        joins.map(({ adminContext: { organization, server }, peers }) => [
          organization.name,
          { server: server.name, peers: peers.map(({ name }) => name) },
        ]),
      ),
      chaincodes: desiredChaincodes(own(deployed.commits), own(deployed.approvals)),
    };
  });
}

/** Returns the commit of each chaincode that took effect. One that waits for other owners is not drift. */
function desiredChaincodes(
  commits: readonly StoredAction<CommitSpec>[],
  approvals: readonly StoredAction<ApproveSpec>[],
): DesiredChaincode[] {
  const committed = commits.flatMap(({ spec, result }) => (result.waiting ? [] : spec));
  const isSuperseded = ({ shared, chaincode }: CommitSpec) =>
    shared === "current" &&
    committed.some((one) => one.shared === "next" && one.chaincode.name === chaincode.name);
  return committed
    .filter((one) => !isSuperseded(one))
    .map(({ chaincode, shared }) => {
      // Every organisation installs the same package.
      const approval = approvals.find(
        ({ spec }) => spec.chaincode.name === chaincode.name && spec.shared === shared,
      )?.spec;
      return {
        name: chaincode.name,
        packageId: approval?.packageId ?? "",
        ...(approval && approval.chaincode.sequence === undefined && { derived: true }),
        ...desiredDefinition(chaincode),
      };
    });
}

/** Returns the deployed channels whose last update the status lacks, as after the `recover server` of 0.2.0. */
export function channelsWithoutUpdate(status: Status): string[] {
  const { channels, configs } = deployedFabric(status);
  return [...deployedIn(channels).keys()].filter((name) =>
    configs.every(({ spec }) => spec.channel !== name),
  );
}
