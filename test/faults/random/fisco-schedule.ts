import { chainHosts, disks, initialNodes, type NodeSettings, type Nodes } from "../fisco/environment.js";
import { pickRandom, type Random } from "../seeded-random.js";
import { commands, drawInterruption, faults, type Step } from "./schedule.js";

/** The parts of the stack file that a randomised run changes. */
export interface ChainSettings {
  readonly nodes: Nodes;
  readonly image: "original" | "rebuilt";
  readonly logLevel: "info" | "warning";
}

/** A step on FISCO BCOS. One that edits the stack file has the resulting settings. */
export type FiscoStep = Step & { readonly settings?: ChainSettings };

export const initialSettings: ChainSettings = { nodes: initialNodes, image: "original", logLevel: "info" };

/** Mistyped nodes. Each must be refused before anything changes. */
export const mistakes: Readonly<Record<string, (nodes: Nodes) => Nodes>> = {
  "agencies' names": (nodes) => mapNodes(nodes, (node) => ({ ...node, agency: `${node.agency}s` })),
  "no sealer": (nodes) => mapNodes(nodes, (node) => ({ ...node, role: "observer", weight: undefined })),
  "all nodes on another disk": (nodes) => mapNodes(nodes, (node) => ({ ...node, dataDirectory: "/mnt" })),
};

function mapNodes(nodes: Nodes, change: (node: NodeSettings, name: string) => NodeSettings): Nodes {
  return Object.fromEntries(Object.entries(nodes).map(([name, node]) => [name, change(node, name)]));
}

/** An edit's description and the settings that it changes. */
type Candidate = readonly [string, Partial<ChainSettings>];
/** Lists an operation's edits, valid or not. @param added the node to add */
type Operation = (
  settings: ChainSettings,
  added: { name: string; role: NodeSettings["role"] },
) => Candidate[];

/** A change of sealers resets the weights, because the old ones are rarely valid afterwards. */
const unweighted = (nodes: Nodes) => mapNodes(nodes, (node) => ({ ...node, weight: undefined }));

const changeRole =
  (role: NodeSettings["role"], from: readonly string[]): Operation =>
  ({ nodes }) =>
    Object.entries(unweighted(nodes))
      .filter(([, node]) => from.includes(node.role))
      .map(([name, node]) => [name, { nodes: { ...unweighted(nodes), [name]: { ...node, role } } }]);

const move =
  (
    key: "server" | "dataDirectory",
    places: readonly (string | undefined)[],
    onMove: "copy" | "resync",
  ): Operation =>
  ({ nodes }) =>
    Object.entries(nodes).flatMap(([name, node]) =>
      places
        .filter((location) => location !== node[key])
        .map(
          (location): Candidate => [
            `${name} to ${location ?? "data-root"}`,
            { nodes: { ...nodes, [name]: { ...node, [key]: location, onMove } } },
          ],
        ),
    );

const operations: Readonly<Record<string, Operation>> = {
  add: ({ nodes }, { name, role }) =>
    chainHosts
      .filter(
        (server) => !Object.values(nodes).some((node) => node.server === server && node.role === "sealer"),
      )
      .map((server) => [
        `${role} ${name} on ${server}`,
        { nodes: { ...unweighted(nodes), [name]: { agency: `agency-${name}`, server, role } } },
      ]),
  promote: changeRole("sealer", ["observer", "free"]),
  demote: changeRole("observer", ["sealer"]),
  free: changeRole("free", ["sealer", "observer"]),
  reweight: ({ nodes }) => {
    const sealers = Object.keys(nodes).filter((name) => nodes[name]?.role === "sealer");
    return Array.from({ length: 2 ** sealers.length }, (_, bits) =>
      sealers.filter((_, at) => (bits >> at) & 1),
    )
      .filter((heavy) => sealers.some((name) => heavy.includes(name) !== (nodes[name]?.weight === 2)))
      .map((heavy) => [
        `weight 2 for ${heavy.join(", ") || "no node"}`,
        {
          nodes: mapNodes(nodes, (node, name) => ({ ...node, weight: heavy.includes(name) ? 2 : undefined })),
        },
      ]);
  },
  "move to another disk": move("dataDirectory", [undefined, ...disks], "copy"),
  "move and copy": move("server", chainHosts, "copy"),
  "move and resync": move("server", chainHosts, "resync"),
  remove: ({ nodes }) =>
    Object.keys(nodes).map((name) => {
      const { [name]: _removed, ...rest } = unweighted(nodes);
      return [name, { nodes: rest }];
    }),
  image: ({ image }) => {
    const other = image === "original" ? "rebuilt" : "original";
    return [[other, { image: other }]];
  },
  "log level": ({ logLevel }) => {
    const other = logLevel === "info" ? "warning" : "info";
    return [[other, { logLevel: other }]];
  },
};

export const operationNames: readonly string[] = Object.keys(operations);

/** Applies the placement rules, and keeps a node for each agency that runs an application. */
function isValid(nodes: Nodes): boolean {
  const all = Object.values(nodes);
  const sealers = all.filter(({ role }) => role === "sealer");
  const weights = sealers.map(({ weight = 1 }) => weight);
  return (
    all.length <= 7 &&
    new Set(sealers.map(({ server }) => server)).size === sealers.length &&
    sealers.length >= 4 &&
    3 * Math.max(...weights) < weights.reduce((sum, weight) => sum + weight) &&
    ["bank", "insurer"].every((agency) => all.some((node) => node.agency === agency))
  );
}

/**
 * Draws `count` steps, ending with `heal`. They depend only on the seed, and a shorter run is a prefix of a longer one.
 * Each edit may be interrupted and then resumed or reverted, and may coincide with one fault, which is healed before the
 * next edit. An operation is repeated only if none of the unused ones is possible.
 */
export function drawFiscoSteps(chance: Random, count: number): FiscoStep[] {
  const steps: FiscoStep[] = [];
  const used = new Set<string>();
  let settings = initialSettings;
  for (let number = 10; steps.length < count; number += 1) {
    const before = settings;
    if (used.size === operationNames.length) used.clear();
    // A new observer can be promoted, and a new sealer allows a demotion.
    const added = { name: `node${number}`, role: used.has("promote") ? "sealer" : "observer" } as const;
    const possible = Object.entries(operations)
      .map(([name, list]) => ({
        name,
        edits: list(before, added).filter(([, { nodes = before.nodes }]) => isValid(nodes)),
      }))
      .filter(({ edits }) => edits.length > 0);
    const unused = possible.filter(({ name }) => !used.has(name));
    const enabling = possible.filter(({ name }) => name === "add" || name === "remove").slice(0, 1);
    const { name, edits } = pickRandom(chance, unused.length > 0 ? unused : enabling);
    const [text, change] = pickRandom(chance, edits);
    const edit = `${name}: ${text}`;
    const after = { ...before, ...change };
    used.add(name);

    // The fault is on a node that stays in place, so that `heal` finds it.
    const staying = Object.entries(before.nodes).flatMap(([member, { server, dataDirectory }]) =>
      after.nodes[member]?.server === server && after.nodes[member].dataDirectory === dataDirectory
        ? member
        : [],
    );
    const fault: Step[] =
      chance() < 0.3
        ? [{ op: "fault", fault: pickRandom(chance, faults), member: pickRandom(chance, staying) }]
        : [];
    const command: Step = {
      op: "command",
      command: pickRandom(chance, commands),
      member: pickRandom(chance, staying),
    };
    settings = after;
    if (chance() < 0.5) steps.push(...fault, { op: "apply", edit, settings });
    else {
      const interruption = drawInterruption(chance, change.nodes ? undefined : "sealers");
      steps.push({ op: "apply", edit, settings, interruption }, ...fault);
      if (chance() < 0.4) settings = before;
      steps.push(settings === before ? { op: "revert", edit, settings } : { op: "resume" });
    }
    const extra = chance();
    const faulty = fault.length > 0;
    const runsCommand = extra < (faulty ? 0.4 : 0.05);
    if (runsCommand) steps.push(command);
    if (faulty || runsCommand) steps.push({ op: "heal" });
    else if (extra < 0.15) steps.push({ op: "mistake", edit: pickRandom(chance, Object.keys(mistakes)) });
    else if (extra < 0.25) steps.push({ op: "bad build", edit: "fisco-bcos-air" });
  }
  return [...steps.slice(0, count - 1), { op: "heal" }];
}
