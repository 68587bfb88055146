import type { AnchorsSpec, ApproveSpec, CommitSpec, JoinSpec } from "../../steps/fabric/specs.js";
import { desiredDefinition } from "../../topology/fabric/definition.js";
import type { DesiredChannel } from "../../topology/fabric/drift/channel.js";
import { type StateExport, stepsOf } from "../operations/state.js";

/** Returns the applied channels from their step specs. A channel can be recreated only with Kafka ordering. */
export function desiredChannels(state: StateExport): DesiredChannel[] {
  const steps = stepsOf(state);
  const specs = <Spec>(step: string) =>
    steps.filter((one) => one.step === step).map(({ spec }) => spec as unknown as Spec);
  const channels = [...new Set(specs<JoinSpec>("join").map(({ channel }) => channel))];
  return channels.map((channel) => {
    const own = <Spec extends { readonly channel: string }>(step: string) =>
      specs<Spec>(step).filter((spec) => spec.channel === channel);
    const joins = own<JoinSpec>("join");
    const approvals = own<ApproveSpec>("approve-chaincode");
    const maker = steps.find(({ step, spec }) => step === "channel" && spec.channel === channel);
    return {
      name: channel,
      ...(maker ? { madeBy: maker.name } : {}),
      server: joins[0]?.place.server.name ?? "",
      anchors: Object.fromEntries(
        own<AnchorsSpec>("anchors").map(({ place: { organization }, anchors }) => [
          organization.name,
          { mspId: organization.mspId, anchors: anchors.map(({ host, port }) => `${host}:${port}`) },
        ]),
      ),
      members: Object.fromEntries(
        joins.map(({ place: { organization, server }, peers }) => [
          organization.name,
          { server: server.name, peers: peers.map(({ name }) => name) },
        ]),
      ),
      chaincodes: own<CommitSpec>("commit-chaincode").map(({ chaincode }) => ({
        name: chaincode.name,
        // Every organisation installs the same package.
        packageId: approvals.find((one) => one.chaincode.name === chaincode.name)?.packageId ?? "",
        ...desiredDefinition(chaincode),
      })),
    };
  });
}
