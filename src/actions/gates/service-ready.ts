import { platformOf, withRuntime } from "../../runtime/create-runtime.js";
import { asHost } from "../../runtime/pod.js";
import type { Action } from "../action.js";
import type { ServiceReadySpec } from "../specs.js";
import { markVolumesScript, refuseRecreatedVolumes } from "./data-loss.js";
import { waitForService } from "./probe-service.js";

/** Waits until a service is ready. A failure shows the unmet conditions and logs. See {@link ServiceReadySpec}. */
export const serviceReady: Action<ServiceReadySpec> = {
  run: (spec) =>
    withRuntime(async (runtime, connections) => {
      await refuseRecreatedVolumes(
        { ...spec, volumes: spec.data?.volumes ?? [] },
        runtime,
        (volume) =>
          `${platformOf(spec.server).removalCommand(spec.container, volume)}, then pulumi up --refresh`,
      );
      await waitForService(spec, runtime);
      if (spec.data)
        await connections.runAsRoot(
          asHost(spec.server),
          "marking the data volumes",
          markVolumesScript(spec.data),
        );
      return { name: spec.name, state: "up" };
    }),
};
