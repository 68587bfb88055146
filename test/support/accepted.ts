import { acceptedIn, acceptVariable } from "../../src/actions/risks.js";

/** Runs `work` as an operator who has set `CONSORTIUM_ACCEPT` for the programs that it starts. */
export async function withAccepted<T>(
  stack: string,
  ids: readonly string[],
  work: () => Promise<T>,
): Promise<T> {
  const before = process.env[acceptVariable] ?? "";
  process.env[acceptVariable] = `${stack}:${[...acceptedIn(stack), ...ids].join(",")}`;
  return work().finally(() => {
    process.env[acceptVariable] = before;
  });
}
