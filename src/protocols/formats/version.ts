/** Compares dotted versions numerically. Missing parts count as 0; suffixes such as `+dfsg1` are ignored. */
export function compareVersions(a: string, b: string): number {
  const parts = (version: string) => (/^[\d.]+/.exec(version)?.[0] ?? "0").split(".").map(Number);
  const left = parts(a);
  const right = parts(b);
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const difference = (left[i] ?? 0) - (right[i] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}
