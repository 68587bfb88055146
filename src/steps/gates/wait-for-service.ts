import type { Runtime } from "../../runtime/runtime.js";
import type { ReadyCheck } from "../../topology/model/service.js";
import type { Watched } from "./failure.js";
import { probeService } from "./probe-service.js";
import { waitOrExplain } from "./wait-or-explain.js";

/** The parameters for waiting until a service outside a quorum is ready. */
export interface ServiceWait extends Watched {
  readonly checks: readonly ReadyCheck[];
  readonly deadlineSeconds: number;
  /** The phrases that follow the service's name in messages, e.g. `is ready` and `is not ready`. */
  readonly says: readonly [serving: string, silent: string];
  /** The action to take after the cause of a failure is fixed. Default: run `pulumi up` again. */
  readonly again?: string;
}

/** Waits until a service is ready. @throws Error with the unmet conditions and its last log lines */
export async function waitForService(service: ServiceWait, runtime: Runtime): Promise<void> {
  const { name, deadlineSeconds, says, again } = service;
  const [serving, silent] = says;
  await waitOrExplain(
    {
      title: `${name} ${silent}`,
      goal: `${name} ${serving}`,
      deadlineSeconds,
      probe: () => probeService(service, runtime),
      watched: [service],
      ...(again === undefined ? {} : { again }),
    },
    runtime,
  );
}
