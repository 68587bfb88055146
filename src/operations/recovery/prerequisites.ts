/** What the update of a repair needs, and what it must leave alone. */

import { serverOf } from "../../actions/gates/member.js";
import { openReports, renderReports } from "../../actions/preflight/report.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { dockerOf } from "../../runtime/shell.js";
import { quote } from "../../runtime/ssh/index.js";
import type { Status } from "../../state/status.js";
import { quorumOfService } from "../../topology/plan/backup.js";
import { registryRole } from "../../topology/plan/images/registry-role.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";

/** Returns the servers that do not respond, and the pods that cannot run, unless these wait for the repair. */
export function unreachableServers(plan: Plan, repaired: readonly PlannedService[]): Promise<string[]> {
  const firstServices = plan.services.filter(
    (service) => plan.services.find(({ server }) => server === service.server) === service,
  );
  return ConnectionPool.during(async (connections) => {
    const found = firstServices.map(async (service) => {
      const server = serverOf(plan, service);
      const handle = await createRuntime(connections)
        .to({ ...service, server })
        .catch(() => undefined);
      // A new server has no Docker yet.
      const state = await handle?.state().catch(() => undefined);
      const isDown = state?.obstacle?.kind === "node-down" || state?.obstacle?.kind === "scheduling";
      return !handle || (isDown && !repaired.includes(service)) ? server.name : [];
    });
    return (await Promise.all(found)).flat();
  }, failFast);
}

/** Returns the repaired services with the other members of their quorums, whose gates wait for all of them. */
export function withQuorums(plan: Plan, repaired: readonly PlannedService[]): PlannedService[] {
  return [...new Set(repaired.flatMap((one) => quorumOfService(plan, one)?.members ?? one))];
}

/**
 * Returns why the images that the repaired services' servers have lost cannot be delivered again. Archives and sources
 * are checked with the stack file. On a cluster, a pod waits for its image.
 */
export async function imageRefusals(
  stackRef: StackRef,
  plan: Plan,
  status: Status,
  {
    repaired,
    unreachable,
  }: { readonly repaired: readonly PlannedService[]; readonly unreachable: readonly string[] },
): Promise<string[]> {
  const lacking = await lackingImages(plan, status, repaired);
  if (lacking.length === 0) return [];
  const subject = `the image of ${lacking.map(({ name }) => name).join(", ")} is missing, and cannot be delivered`;
  const registry = plan.services.find(({ role }) => role === registryRole);
  if (registry && unreachable.includes(registry.server))
    return [`${subject} while ${registry.server}, which runs the stack's registry, is unreachable`];
  const { settings } = await openStack(stackRef).desired();
  const reports = await operationsOf(plan).preflight(lacking, settings, status.networkId);
  const failed = reports.map((one) => ({
    ...one,
    rows: one.rows.filter(({ check, verdict }) => verdict === "fail" && check === "image"),
  }));
  return failed.some(({ rows }) => rows.length > 0)
    ? [`${subject}:\n${renderReports(openReports(failed))}`]
    : [];
}

function lackingImages(plan: Plan, { workloads }: Status, services: readonly PlannedService[]) {
  return ConnectionPool.during(async (connections) => {
    const found = services.map(async (service) => {
      const server = plan.servers.find(({ name }) => name === service.server);
      const image = workloads.get(service.container)?.image;
      if (!server || image === undefined) return [];
      const inspect = `${dockerOf(server.ssh.user)} image inspect --format '{{.Id}}' ${quote(image)}`;
      const { code } = await (await connections.to(server)).exec(inspect);
      return code === 0 ? [] : service;
    });
    return (await Promise.all(found)).flat();
  }, failFast);
}
