import { imageLines, type Starter, word } from "../../starter/text.js";
import type { Answers } from "./answers.js";
import { placeStarter, type StarterPlacement } from "./placement.js";
import { type StarterNode, starterFabric } from "./stack.js";

/** Returns the starter stack of a Fabric network. @throws AnswerError if there are more servers than services */
export function fabricStarter(answers: Answers): Starter {
  const placement = placeStarter(answers);
  const lines = [...imageLines(answers), "", ...fabricLines(answers, placement)];
  return {
    title: titleOf(answers, placement),
    servers: placement.servers,
    lines,
    todo: [
      ...(answers.chaincodeImage === undefined
        ? ["The channel has no chaincode yet. To add one, set its path: see docs/guides/chaincode.md"]
        : []),
      ...(answers.tier === "enterprise"
        ? [
            "The enterprise tier copies an edition of Huawei BCS, and gives a peer only 768 MiB. Huawei recommends 8 GB for commercial use: choose the production tier for that",
          ]
        : []),
    ],
  };
}

function titleOf({ topology, organizations }: Answers, { zookeeper, kafka, orderers }: StarterPlacement) {
  const peers = `peers for ${organizations.map(({ name }) => name).join(", ")}`;
  return topology === "raft"
    ? `A Hyperledger Fabric network with ${orderers.length} Raft orderers, and ${peers}.`
    : `A Hyperledger Fabric network with ${zookeeper.length} ZooKeeper servers, ${kafka.length} Kafka brokers, ${orderers.length} orderers, and ${peers}.`;
}

function fabricLines(answers: Answers, placement: StarterPlacement): string[] {
  const { version, ordering, organizations, channels } = starterFabric(answers, placement);
  const { name, mspId, domain } = ordering.organization;
  const { mychannel } = channels;
  const chaincodeLines = [
    "chaincodes:",
    "  mycc:",
    answers.chaincodeImage === undefined ? "    path: ./chaincode" : `    image: ${answers.chaincodeImage}`,
    "    # Called once, after the first commit.",
    "    # init: { function: InitLedger }",
    "    # A read-only call that must return the same result on all organisations' peers after every pulumi up.",
    "    # check: { function: AssetExists, args: [asset1] }",
  ];
  return [
    "  consortium:fabric:",
    `    version: "${version}"`,
    "    ordering:",
    `      type: ${ordering.type}`,
    `      organization: { name: ${name}, mspId: ${mspId}, domain: ${word(domain)} }`,
    ...consensusLines(ordering),
    `      # Clients connect to orderer0 as orderer0.${domain} and must resolve that name to its server's address.`,
    `      orderers: ${nodes(ordering.orderers)}`,
    "      # A block is cut at either size, or after 2s.",
    `      batch: ${flow(ordering.batch)}`,
    "    organizations:",
    ...Object.entries(organizations).flatMap(([organization, one]) => [
      `      ${word(organization)}:`,
      `        domain: ${word(one.domain)}`,
      `        peers: ${nodes(one.peers)}`,
      "        # stateDatabase: couchdb   # rich queries; set it for all organisations of a channel",
    ]),
    "    channels:",
    "      mychannel:",
    `        organizations: [${mychannel.organizations.map(word).join(", ")}]`,
    "        # Go, Node or Java source, or a prebuilt image: see docs/guides/chaincode.md.",
    ...chaincodeLines.map((line) => `        ${answers.chaincodeImage === undefined ? "# " : ""}${line}`),
  ];
}

/** Returns the consensus-specific lines between the ordering organisation and its orderers. */
function consensusLines(ordering: ReturnType<typeof starterFabric>["ordering"]): string[] {
  if (ordering.type === "etcdraft") {
    const count = Object.keys(ordering.orderers).length;
    return [
      `      # Each orderer is a consenter and votes on every block. Of ${count}, ${count === 5 ? "two" : "one"} may be down.`,
    ];
  }
  const members = (entries: Readonly<Record<string, StarterNode>>) =>
    Object.entries(entries).map(([key, member]) => `        ${key}: ${node(member)}`);
  return [
    "      # Names and ids are stored with the data and cannot be changed later.",
    "      zookeeper:",
    ...members(ordering.zookeeper),
    "      kafka:",
    ...members(ordering.kafka),
  ];
}

function node({ server, ...rest }: StarterNode): string {
  return Object.keys(rest).length === 0 ? word(server) : flow({ server: word(server), ...rest });
}

function nodes(entries: Readonly<Record<string, StarterNode>>): string {
  return flow(Object.fromEntries(Object.entries(entries).map(([name, one]) => [name, node(one)])));
}

function flow(entries: Readonly<Record<string, string | number>>): string {
  const pairs = Object.entries(entries).map(([key, value]) => `${key}: ${value}`);
  return `{ ${pairs.join(", ")} }`;
}
