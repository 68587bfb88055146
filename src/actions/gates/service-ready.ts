import { platformOf, withRuntime } from "../../runtime/create-runtime.js";
import { isPod } from "../../runtime/pod.js";
import type { Action } from "../action.js";
import type { ServiceReadySpec } from "../specs.js";
import { markVolumesScript, refuseRecreatedVolumes } from "./data-loss.js";
import { waitForService } from "./probe-service.js";

/** Waits until a service is ready. A failure shows the unmet conditions and logs. See {@link ServiceReadySpec}. */
export const serviceReady: Action<ServiceReadySpec> = {
  run: (spec, _secrets, _previous, acceptedFor) =>
    withRuntime(async (runtime, connections) => {
      await refuseRecreatedVolumes(
        { ...spec, volumes: spec.data?.volumes ?? [] },
        runtime,
        (volume) =>
          `${platformOf(spec.server).removalCommand(spec.container, volume)}, then pulumi up --refresh`,
      );
      const { name, server, data } = spec;
      const wait = () => waitForService(spec, runtime);
      if (!data) await wait();
      else if (isPod(server)) {
        const { withGuardedClaims } = await import("../kubernetes/guarded-claims.js");
        await withGuardedClaims({ name, pod: server, data }, acceptedFor(data.stack), wait);
      } else {
        await wait();
        await connections.runAsRoot(server, "marking the data volumes", markVolumesScript(data));
      }
      return { name, state: "up" };
    }),
};
