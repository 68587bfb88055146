/**
 * Formats values the way the official Docker provider reads them back. The provider compares strings, so any other
 * format would show a diff and replace the container on every `up`.
 */

const nano = 1e9;

/** The maximum number of 0.001 CPU increments to try. In practice, no value needs more than 20. */
const triedThousandths = 100;

/**
 * Formats a CPU count: `1.0`, `0.25`, `10.`. The provider reads some values back differently (0.05 as `0.1`). For
 * those, returns the next multiple of 0.001 that round-trips.
 * Source: terraform-provider-docker v4.5.0, internal/provider/helpers.go, nanoInt64ToDecimalString.
 * @param cpus greater than 0
 */
export function cpusText(cpus: number): string {
  const first = Math.round(cpus * nano);
  const next = Math.ceil(cpus * 1000) * 1e6;
  const figures = [first, ...Array.from({ length: triedThousandths }, (_, i) => next + i * 1e6)];
  const stable = figures.find(
    (figure) => figure >= first && Math.round(Number(readBack(figure)) * nano) === figure,
  );
  if (stable === undefined)
    throw new Error(
      `${cpus} CPUs cannot be formatted so that the Docker provider reads the value back unchanged`,
    );
  return readBack(stable);
}

/**
 * Returns the value that the provider reads back: nine decimals without trailing zeros, or one decimal if the digits
 * contain exactly nine zeros.
 */
function readBack(nanoCpus: number): string {
  const text = (nanoCpus / nano).toFixed(9);
  const zeros = text.split("0").length - 1;
  return zeros === 9 ? (nanoCpus / nano).toFixed(1) : text.replace(/0+$/, "");
}

/** Returns capability names as Docker reports them: prefixed with `CAP_`, except for `ALL`. */
export function capabilityNames(names: readonly string[]): string[] {
  const full = names
    .map((name) => name.toUpperCase())
    .map((name) => (/^(ALL$|CAP_)/.test(name) ? name : `CAP_${name}`));
  return [...new Set(full)];
}
