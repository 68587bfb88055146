import * as pulumi from "@pulumi/pulumi";
import type { Status } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { changes } from "../summary.js";
import { silenceHooks } from "./silence.js";

let own: readonly pulumi.ResourceHook[] = [];

/** Reports the containers that an update creates or replaces to the summary, and announces each replacement to monitoring. */
export function reportContainers(plan: Plan, { workloads }: Status): void {
  const planned = new Map(plan.services.map(({ container, name }) => [container, name]));
  const report = ({ name: container }: pulumi.ResourceHookArgs) =>
    void changes[workloads.has(container) ? "restarted" : "created"].add(planned.get(container) ?? container);
  own = [
    ...silenceHooks(plan, (name, { container }) => name === container && workloads.has(name)),
    new pulumi.ResourceHook("summary", report, { onDryRun: true }),
  ];
}

/** Adds the hooks of {@link reportContainers} to a container's hooks. They run last, so a refused change is not reported. */
export function withReport(hooks: pulumi.ResourceHookBinding): pulumi.ResourceHookBinding {
  return { ...hooks, beforeCreate: [...(hooks.beforeCreate ?? []), ...own] };
}
