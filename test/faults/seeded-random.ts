/** A seeded pseudorandom number generator (mulberry32) with values in [0, 1). */
export type Random = () => number;

/** @param seed an integer */
export function seededRandom(seed: number): Random {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
}

/** Picks a random element. @throws Error if the list is empty */
export function pickRandom<T>(chance: Random, list: readonly T[]): T {
  const chosen = list[Math.floor(chance() * list.length)];
  if (chosen === undefined) throw new Error("cannot pick from an empty list");
  return chosen;
}

/** Returns the elements in a random order. */
export function shuffle<T>(chance: Random, list: readonly T[]): T[] {
  return list
    .map((one) => ({ one, rank: chance() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ one }) => one);
}
