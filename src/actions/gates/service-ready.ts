import { platformOf, withRuntime } from "../../runtime/create-runtime.js";
import { asHost } from "../../runtime/pod.js";
import type { Action } from "../action.js";
import type { ServiceReadySpec } from "../specs.js";
import { markVolumesScript, refuseRecreatedVolumes } from "./data-loss.js";
import { emptyStartId, emptyStartRemedies } from "./empty-start.js";
import { waitForService } from "./probe-service.js";

/** Waits until a service is ready. A failure shows the unmet conditions and logs. See {@link ServiceReadySpec}. */
export const serviceReady: Action<ServiceReadySpec> = {
  run: (spec, _secrets, _previous, acceptedFor) =>
    withRuntime(async (runtime, connections) => {
      const { name, server, data } = spec;
      const platform = platformOf(server);
      await refuseRecreatedVolumes(
        { ...spec, volumes: spec.data?.volumes ?? [] },
        runtime,
        (volume) => `${platform.removalCommand(spec.container, volume)}, then pulumi up --refresh`,
      );
      const wait = () => waitForService(spec, runtime);
      if (!data) await wait();
      else if (platform.startGuarded) {
        const accepted = acceptedFor(data.stack);
        const remedies = emptyStartRemedies(data.stack, [name], accepted);
        await platform.startGuarded({
          volumes: data.volumes,
          mayBeEmpty: accepted.includes(emptyStartId(name)),
          wait,
          lost: [`${name} has lost its data, and was not started.`, ...remedies].join("\n"),
        });
      } else {
        await wait();
        await connections.runAsRoot(asHost(server), "marking the data volumes", markVolumesScript(data));
      }
      return { name, state: "up" };
    }),
};
