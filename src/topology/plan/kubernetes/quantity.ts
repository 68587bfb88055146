/** Formats MiB in the API server's canonical form. Any other form would show a diff after a refresh. */
export function sizeQuantity(mebibytes: number): string {
  if (mebibytes % 1024 ** 2 === 0) return `${mebibytes / 1024 ** 2}Ti`;
  return mebibytes % 1024 === 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
}

/** Formats CPUs in the API server's canonical form. */
export function cpuQuantity(cpus: number): string {
  return Number.isInteger(cpus) ? String(cpus) : `${Math.round(cpus * 1000)}m`;
}

/** Parses a Kubernetes quantity: `250m` is 0.25, `1Ki` is 1024. */
export function readQuantity(quantity: string): number {
  const [, figure, prefix = "", binary] = /^(.+?)([mkKMGTPE]?)(i?)$/.exec(quantity) ?? [];
  if (prefix === "m") return Number(figure) / 1000;
  const power = prefix === "" ? 0 : "KMGTPE".indexOf(prefix.toUpperCase()) + 1;
  return Number(figure) * (binary ? 1024 : 1000) ** power;
}
