import type { Host } from "../../hosts/host.js";
import { Links } from "../../hosts/links.js";
import { asHost } from "../../hosts/pod.js";
import { reachOver } from "../../hosts/reach-over.js";
import { outputOf, rootShell } from "../../hosts/shell.js";
import type { OwnData, ServiceReadySpec } from "../specs.js";
import type { Step } from "../step.js";
import { stampScript } from "./own-data.js";
import { untilServing } from "./until-serving.js";

/** Waits until a service is ready. A failure shows the unmet conditions and logs. See {@link ServiceReadySpec}. */
export const serviceReady: Step<ServiceReadySpec> = {
  run: (spec) =>
    Links.during(async (links) => {
      await untilServing({ ...spec, says: ["is ready", "is not ready"] }, reachOver(links));
      if (spec.data) await stamp(asHost(spec.server), spec.data, links);
      return { name: spec.name, state: "up" };
    }),
};

async function stamp(server: Host, data: OwnData, links: Links): Promise<void> {
  const link = await links.to(server);
  const result = await link.exec(rootShell(server.ssh.user), { stdin: stampScript(data) });
  outputOf(server.name, "marking the data volumes", result);
}
