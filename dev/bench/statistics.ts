/** Returns the median. For an even count, it is the mean of the two middle values. @throws RangeError if empty */
export function median(values: readonly number[]): number {
  if (values.length === 0) throw new RangeError("no values");
  const sorted = [...values].sort((a, b) => a - b);
  const low = sorted[(sorted.length - 1) >> 1];
  const high = sorted[sorted.length >> 1];
  return ((low ?? Number.NaN) + (high ?? Number.NaN)) / 2;
}

/** Returns the minimum and maximum. */
export function spread(values: readonly number[]): readonly [number, number] {
  return [Math.min(...values), Math.max(...values)];
}
