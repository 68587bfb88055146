import type { InterruptOptions } from "../interrupt.js";
import { pickRandom, type Random } from "../seeded-random.js";

/** An interruption of `pulumi up`. */
export interface Interruption {
  readonly how: InterruptOptions["how"];
  /** When to interrupt: after a rolling update has replaced its first member, or at the nth resource operation. */
  readonly at: "first member" | number;
  readonly delayMs: number;
}

export const faults = ["stop", "stop", "pause", "crash", "remove container", "lose disk"] as const;
export const commands = ["restart", "stop", "up --replace"] as const;

/** One step of a randomised run. Every step that edits the stack file also runs `pulumi up`. */
export type Step =
  | { readonly op: "apply" | "revert"; readonly edit: string; readonly interruption?: Interruption }
  | { readonly op: "mistake" | "bad build"; readonly edit: string }
  | { readonly op: "fault"; readonly fault: (typeof faults)[number]; readonly member: string }
  | { readonly op: "command"; readonly command: (typeof commands)[number]; readonly member: string }
  | { readonly op: "revoke" | "resume" | "heal" }
  | { readonly op: "lose quorum" }
  | { readonly op: "partition" }
  | { readonly op: "power cut" }
  | { readonly op: "new address"; readonly member: string };

/** The options that steps are drawn from. */
export interface Choices {
  /** Member names by quorum. */
  readonly quorums: Readonly<Record<string, readonly string[]>>;
  /** Valid edits by name. `rolls` is the quorum whose members the edit replaces. */
  readonly edits: Readonly<Record<string, { readonly rolls?: string }>>;
  readonly mistakes: readonly string[];
  /** Set if `recover quorum` supports the orderers. */
  readonly recoverable?: boolean;
  /** Set if the servers' addresses may change. */
  readonly movable?: boolean;
}

/**
 * Draws `count` steps, ending with `heal`. They depend only on the seed, and a shorter run is a prefix of a longer one.
 * Until the next `heal`, each quorum gets at most one persistent fault and the network loses at most one disk.
 * A `lose quorum` step also recovers the quorum.
 */
export function drawSteps(chance: Random, count: number, choices: Choices): Step[] {
  const { quorums, edits, mistakes, recoverable, movable } = choices;
  const applied = new Set<string>();
  const faulty = new Map<string, string>();
  let interrupted = false;
  // Most bugs need several events on the same quorum, so most steps target the same quorum as the previous step.
  let focus = pickRandom(chance, Object.keys(quorums));

  const edit = (): Step => {
    const name = pickRandom(chance, applied.size > 0 && chance() < 0.3 ? [...applied] : Object.keys(edits));
    const op = applied.delete(name) ? "revert" : "apply";
    if (op === "apply") applied.add(name);
    const rolls = edits[name]?.rolls;
    focus = rolls ?? focus;
    interrupted = chance() < 0.6;
    if (!interrupted) return { op, edit: name };
    return { op, edit: name, interruption: drawInterruption(chance, rolls) };
  };
  const member = () => pickRandom(chance, quorums[focus] ?? []);
  const fault = (): Step => {
    const diskLost = [...faulty.values()].includes("lose disk");
    const drawn = pickRandom(
      chance,
      faults.filter((one) => one !== "lose disk" || !diskLost),
    );
    if (drawn !== "crash") faulty.set(focus, drawn);
    return { op: "fault", fault: drawn, member: member() };
  };
  const command = (): Step => {
    const drawn = pickRandom(chance, commands);
    if (drawn === "stop" && !faulty.has(focus)) faulty.set(focus, drawn);
    return { op: "command", command: drawn, member: member() };
  };
  const settle = (op: "resume" | "heal") => (): Step => {
    interrupted = false;
    if (op === "heal") faulty.clear();
    return { op };
  };

  const next = (): Step => {
    if (chance() < 0.25) focus = pickRandom(chance, Object.keys(quorums));
    const weighted: [number, () => Step][] = [
      [faulty.size > 0 ? 2 : 6, edit],
      [2, () => ({ op: "mistake", edit: pickRandom(chance, mistakes) })],
      [1, () => ({ op: "revoke" })],
      [
        faulty.size > 0 || interrupted ? 0 : 1,
        () => ({ op: "bad build", edit: pickRandom(chance, ["mycc", "fabric-orderer"]) }),
      ],
      [recoverable && faulty.size === 0 && !interrupted ? 1 : 0, () => ({ op: "lose quorum" })],
      [movable && faulty.size === 0 && !interrupted ? 2 : 0, () => ({ op: "new address", member: member() })],
      [faulty.has(focus) ? 0 : interrupted ? 12 : 3, fault],
      [faulty.has(focus) ? 6 : 1, command],
      [interrupted ? 2 + 14 * faulty.size : 0, settle("resume")],
      [4 * faulty.size, settle("heal")],
    ];
    return pickRandom(
      chance,
      weighted.flatMap(([weight, draw]) => Array.from({ length: weight }, () => draw)),
    )();
  };
  return [...Array.from({ length: count - 1 }, next), { op: "heal" }];
}

/** @param rolls the quorum whose members the update replaces */
export function drawInterruption(chance: Random, rolls: string | undefined): Interruption {
  const how = pickRandom(chance, ["kill", "kill provider", "ctrl-c"] as const);
  return rolls && chance() < 0.5
    ? { how, at: "first member", delayMs: 0 }
    : { how, at: 1 + Math.floor(chance() * 12), delayMs: Math.floor(chance() * 1500) };
}

/** Formats a step as one line. */
export function stepText(step: Step): string {
  if (step.op === "fault") return `fault: ${step.fault} ${step.member}`;
  if (step.op === "command") return `command: ${step.command} ${step.member}`;
  if (step.op === "new address") return `new address for the server of ${step.member}`;
  if (!("edit" in step)) return step.op;
  const cut = "interruption" in step ? step.interruption : undefined;
  const at = typeof cut?.at === "number" ? `operation ${cut.at}` : `the ${cut?.at}`;
  return `${step.op}: ${step.edit}${cut ? ` (${cut.how} ${cut.delayMs} ms after ${at})` : ""}`;
}
