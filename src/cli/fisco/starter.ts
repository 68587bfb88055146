/** The chain of a starter stack, as written by `init`. */
import { AnswerError, type CommonAnswers, numbered, serversBySize } from "../starter/answers.js";
import { imageLines, type Starter, word } from "../starter/text.js";

/** The inputs of a starter stack with a chain. */
export interface ChainAnswers extends CommonAnswers {
  readonly version: string;
  /** Default: ECDSA. */
  readonly crypto?: "ecdsa" | "sm";
  readonly agencies: readonly string[];
  /** Takes effect only in the trial tier. */
  readonly acceptNoFaultTolerance: boolean;
}

/** A node of a starter chain. */
interface StarterNode {
  readonly agency: string;
  readonly server: string;
  readonly role: "sealer" | "observer";
}

/** The number of sealers that tolerates one fault. Each needs its own failure domain. */
const sealerCount = 4;

/** Returns the starter stack of a chain. @throws AnswerError if there are too few servers or zones */
export function fiscoStarter(answers: ChainAnswers): Starter {
  const { version, agencies } = answers;
  const servers = candidates(answers);
  const { lines, zones, summary } = starterChain(answers, servers, sealerCount);
  return {
    title: `A FISCO BCOS ${version} chain with ${summary} for ${agencies.join(", ")}.`,
    servers,
    ...(zones ? { zones } : {}),
    lines: [...imageLines(answers), "", ...lines],
  };
}

function candidates({ servers }: CommonAnswers): string[] {
  return servers.kind === "listed" ? numbered("s", servers.servers.length) : serversBySize(servers);
}

/** Checks whether there are enough failure domains for a chain that tolerates the loss of one. */
export function canTolerateFault(answers: CommonAnswers): boolean {
  return onePerZone(answers, candidates(answers)).length >= sealerCount;
}

/** Returns the first server of each zone. A server without a zone is its own failure domain. */
function onePerZone({ servers }: CommonAnswers, names: readonly string[]): string[] {
  const zones = names.map((name) => (servers.kind === "inventory" ? servers.zones?.[name] : undefined));
  return names.filter((_, index) => zones[index] === undefined || zones.indexOf(zones[index]) === index);
}

/**
 * Places a chain and renders `consortium:fisco`. Outside the trial tier, it also suggests zones for listed servers.
 * @param servers in order of preference; the first one gets node0
 * @param minSealers the number of sealers if there are fewer servers
 * @throws AnswerError if the chain would not tolerate a fault and that is not accepted
 */
export function starterChain(answers: ChainAnswers, servers: readonly string[], minSealers: number) {
  const { tier, version, agencies } = answers;
  const separate = onePerZone(answers, servers);
  const tolerant = separate.length >= sealerCount;
  if (!tolerant && !(tier === "trial" && answers.acceptNoFaultTolerance))
    throw new AnswerError(
      `the chain needs ${sealerCount} servers in different zones to tolerate the loss of one, but has ${separate.length}. ` +
        `Add ${sealerCount - separate.length}, or use --tier trial --accept-no-fault-tolerance`,
    );
  const ordered = [...new Set([...separate, ...servers])];
  const nodes = placeNodes(answers, ordered, Math.max(minSealers, Math.min(sealerCount, servers.length)));
  const sealers = nodes.filter(({ role }) => role === "sealer").length;
  const observers = nodes.length - sealers;
  const nodeLine = ({ server, role }: StarterNode, index: number) =>
    `          node${index}: ${role === "sealer" ? word(server) : `{ server: ${word(server)}, role: ${role} }`}`;
  const lines = [
    "  consortium:fisco:",
    `    version: "${version}"`,
    ...(answers.crypto === "sm"
      ? ["    # SM2, SM3 and SM TLS. This cannot change later.", "    crypto: sm"]
      : []),
    ...(tolerant
      ? [`    # Of the ${sealers} sealers, one may be down.`]
      : [
          "    # With fewer than 4 servers or zones, the loss of one can halt the chain.",
          "    acceptNoFaultTolerance: true",
        ]),
    "    # Nodes are NAME: SERVER. A sealer votes on blocks, and an observer only keeps a replica of the ledger.",
    "    # Applications connect to their own agency's nodes. To add, remove or move a node, edit it and run pulumi up.",
    "    agencies:",
    ...agencies.flatMap((agency) => [
      `      ${word(agency)}:`,
      "        nodes:",
      ...nodes.flatMap((node, index) => (node.agency === agency ? [nodeLine(node, index)] : [])),
    ]),
  ];
  const summary = `${sealers} sealers${observers === 0 ? "" : ` and ${observers} observer${observers === 1 ? "" : "s"}`}`;
  return { lines, summary, zones: tier === "trial" ? undefined : suggestZones(nodes) };
}

/**
 * Divides the sealers among the agencies, then adds observers to the agencies with the fewest nodes. Every agency gets a
 * node, and every listed server is used. Of an inventory, only as many spare servers are used as the rules ask for.
 */
function placeNodes(answers: ChainAnswers, servers: readonly string[], sealers: number): StarterNode[] {
  const { tier, agencies } = answers;
  const required = Math.max(0, agencies.length - sealers);
  // The rules ask for an observer and at least 2 nodes in each agency.
  const recommended = tier === "trial" ? 0 : agencies.length + required;
  const limit = answers.servers.kind === "listed" ? Infinity : recommended;
  const total = sealers + Math.max(required, Math.min(servers.length - sealers, limit));
  const nodes: StarterNode[] = [];
  const size = (agency: string) => nodes.filter((node) => node.agency === agency).length;
  for (let index = 0; index < total; index++) {
    const [agency = ""] = [...agencies].sort((a, b) => size(a) - size(b));
    const server = servers[index % servers.length] ?? "";
    nodes.push({ agency, server, role: index < sealers ? "sealer" : "observer" });
  }
  return nodes;
}

/** Gives each sealer its own zone, and each observer the zone after that of its agency's previous node. */
function suggestZones(nodes: readonly StarterNode[]): Record<string, string> {
  const zones = new Map<string, number>();
  for (const [index, { agency, server, role }] of nodes.entries()) {
    const previous = nodes.slice(0, index).findLast((node) => node.agency === agency);
    const zone = role === "observer" && previous ? (zones.get(previous.server) ?? 0) + 1 : index;
    if (!zones.has(server)) zones.set(server, zone % sealerCount);
  }
  return Object.fromEntries([...zones].map(([server, zone]) => [server, "abcd".charAt(zone)]));
}
