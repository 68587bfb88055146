import { formatSize } from "../../config/units.js";
import { fingerprintOf, summarize } from "../formats/certificate-summary.js";
import type { NetworkText } from "../network-type.js";
import { code, markdownTable } from "../plan-text/markdown.js";
import { hasSystemChannel, isByzantine, usesBrokers } from "./ordering/traits.js";
import type {
  BftPlan,
  Enrollment,
  FabricPlan,
  OrderingPlan,
  Partner,
  PlannedChannel,
  PlannedOrganization,
  RaftPlan,
} from "./types.js";

/** Renders the plan text of a Fabric network: its members, genesis settings and channels. */
export function fabricText(fabric: FabricPlan): NetworkText {
  return {
    title: `Fabric ${fabric.version}`,
    sections: [
      ["Organisations", organizations(fabric)],
      ...(fabric.partners ? [["Partners", partnersText(fabric.partners)] as const] : []),
      ...(fabric.ordering.organizations.length > 0 ? [["Ordering", ordering(fabric.ordering)] as const] : []),
      ...fabric.channels.map((channel): [string, string] => [
        `Channel ${channel.name}`,
        channelText(channel),
      ]),
    ],
    afterPhases: fabric.channels.map(
      ({ name, invitation, chaincodes }) =>
        `Channel ${name}: created ${invitation ? "by another owner" : "after `orderers-healthy`"}, joined by each organisation's bootstrapped peers, then anchors${chaincodes.map((chaincode) => `, ${chaincode.name}`).join("")}, verified by \`${name}-smoke\`.\n`,
    ),
  };
}

function organizations({ ordering, organizations: members }: FabricPlan): string {
  const onlyOrdering = ordering.organizations.filter(({ peers }) => peers.length === 0);
  const all: readonly PlannedOrganization[] = [
    ...onlyOrdering,
    ...members.filter((member) => !onlyOrdering.includes(member)),
  ];
  return markdownTable(
    ["organisation", "MSP", "domain", "keys", "orderers", "peers", "anchors", "users"],
    all.map(({ name, mspId, domain, orderers, peers, anchors, users, enrollments, clientCas }) => [
      name,
      mspId,
      domain,
      "ours",
      orderers.join(", "),
      peers.join(", "),
      anchors.map(({ host, port }) => `${host}:${port}`).join(", "),
      [
        ...users.map((user) => userText(user, enrollments?.[user])),
        ...(clientCas?.roots ?? [])
          .map(summarize)
          .map(({ name, key }) => `clients of CA ${code(name)} (${key.slice(0, 19)})`),
      ].join(", "),
    ]),
  );
}

function partnersText(partners: readonly Partner[]): string {
  return markdownTable(
    ["partner", "MSP", "bundle fingerprint", "orderers", "peers"],
    partners.map((one) => [
      one.name,
      one.mspId,
      one.fingerprint,
      one.orderers.join(", "),
      one.peers.join(", "),
    ]),
  );
}

function userText(name: string, { attributes, publicKey }: Enrollment = { attributes: {} }): string {
  const details = [
    ...Object.entries(attributes).map((entry) => code(entry.join("="))),
    ...(publicKey === undefined ? [] : [`own key ${fingerprintOf(publicKey).slice(0, 19)}`]),
  ];
  return details.length > 0 ? `${name} (${details.join(" ")})` : name;
}

function ordering({ consensus, batch, endpoints }: OrderingPlan): string {
  const orderers = Object.values(endpoints).map(({ host, port }) => `${host}:${port}`);
  return markdownTable(
    [hasSystemChannel(consensus) ? "in the genesis block, frozen" : "in each channel's configuration", ""],
    [
      ...(usesBrokers(consensus)
        ? [
            ["system channel", consensus.systemChannel],
            ["orderers", orderers.join(", ")],
            ["brokers", consensus.brokers.join(", ")],
          ]
        : [
            ["consensus", isByzantine(consensus) ? bftText(consensus) : raftText(consensus.options)],
            ["orderers", orderers.join(", ")],
          ]),
      ["batch timeout", `${batch.timeoutMs} ms`],
      ["transactions in a block", `at most ${batch.maxMessageCount}`],
      // BFT orderers use only the maximum size.
      ...(isByzantine(consensus) ? [] : [["block is cut at", formatSize(batch.preferredMaxBytes)]]),
      ["largest block", formatSize(batch.absoluteMaxBytes)],
    ],
  );
}

function raftText(options: RaftPlan["options"]): string {
  const { tickInterval, electionTick, heartbeatTick, maxInflightBlocks, snapshotIntervalSize } = options;
  return [
    `Raft: a new leader after ${tickInterval * electionTick} ms without a heartbeat`,
    `a heartbeat every ${tickInterval * heartbeatTick} ms`,
    `${maxInflightBlocks} blocks in flight`,
    `a snapshot every ${formatSize(snapshotIntervalSize)}`,
  ].join(", ");
}

function channelText({
  organizations: members,
  partners = [],
  invitation,
  chaincodes,
}: PlannedChannel): string {
  const table = markdownTable(
    ["chaincode", "version", "sequence", "policy", "init", "check", "collections", "package"],
    chaincodes.map(({ name, version, sequence, policy, init, check, collections, packageId }) => [
      name,
      version,
      String(sequence ?? "derived"),
      code(policy),
      call(init),
      call(check),
      collections.map((collection) => code(JSON.stringify(collection))).join(", "),
      code(packageId),
    ]),
  );
  const joined = invitation
    ? `\n\nJoined by invitation, with the genesis block ${code(invitation.genesisHash)}.`
    : "";
  return `Organisations: ${[...members, ...partners].join(", ")}${joined}\n${chaincodes.length > 0 ? `\n${table}` : ""}`;
}

function call(called: { readonly function: string; readonly args: readonly string[] } | undefined): string {
  return called ? code(`${called.function}(${called.args.join(", ")})`) : "";
}

/** Formats the BFT timing as one line of a plan. */
function bftText({ options }: BftPlan): string {
  const { leaderHeartbeatTimeout, leaderHeartbeatCount, requestForwardTimeout, requestComplainTimeout } =
    options;
  return [
    `BFT: a new leader after ${leaderHeartbeatTimeout} ms without a heartbeat or when a transaction waits for ${requestForwardTimeout + requestComplainTimeout} ms`,
    `a heartbeat every ${leaderHeartbeatTimeout / leaderHeartbeatCount} ms`,
  ].join(", ");
}
