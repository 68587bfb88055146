import { valueAt } from "../../config/errors/issues.js";
import type { Finding, Path } from "../../config/findings.js";
import { providerOf, startsWith } from "../../config/pulumi/shared.js";
import type { At, ProposedUpdate } from "./rule.js";

/** A setting that has no effect on a stack if it is written. */
export interface Ignored {
  readonly path: Path;
  readonly reason: string;
}

/** Reports those settings that the stack has written. Those of Pulumi.yaml may be meant for its other stacks. */
export function refuseIgnored(
  { written, origin }: ProposedUpdate,
  at: At,
  all: readonly Ignored[],
): Finding[] {
  const { shared = [], own = {} } = origin?.file ?? {};
  const isShared = (path: Path) =>
    providerOf(shared, path) !== undefined ||
    (valueAt(own, path) === undefined && shared.some((one) => one.applies && startsWith(one.path, path)));
  return all
    .filter(({ path }) => valueAt(written, path) !== undefined && !isShared(path))
    .map(({ path, reason }) =>
      at(path, {
        message: `nothing applies this setting, because ${reason}`,
        found: "a value",
        allowed: "no value",
        remedy: "remove it",
      }),
    );
}
