/** The real evaluation of `status` for a fake stack. */

import { vi } from "vitest";
import { collectStatus } from "../../../src/operations/inspect/collect-status.js";
import type { StackReport } from "../../../src/operations/inspect/unfinished.js";
import * as prerequisites from "../../../src/operations/recovery/prerequisites.js";
import * as operations from "../../../src/operations/servers/operations.js";
import { resolveStack } from "../../../src/operations/stack/locate.js";
import { openStack } from "../../../src/operations/stack/open.js";
import { formatRecord } from "../../../src/state/records.js";
import { settingsOutput, settingsType } from "../../../src/state/settings.js";
import type { Plan } from "../../../src/topology/plan/model/plan.js";
import type { FakeStack } from "./stack.js";

const containerType = "consortium:service:Service$docker:index/container:Container";

/** Stores what an update leaves in the state. @param edit changes the plan that it has applied */
export function deploy(stack: FakeStack, edit = (plan: Plan) => plan): void {
  const { plan } = stack;
  vi.spyOn(prerequisites, "imageRefusals").mockResolvedValue([]);
  stack.resources = stack.resources.filter(({ urn }) => !urn.endsWith("::container"));
  stack.store("settings", settingsType, {
    gzip: settingsOutput({ plan: edit(plan), written: {}, settings: undefined }),
  });
  stack.store(formatRecord.name, "pulumi:index:Stash", { input: formatRecord.input });
  stack.storeStep("gate:Preflight", { servers: [] });
  for (const { name } of plan.servers) stack.store(name, "consortium:server:Server", {});
  for (const { container } of plan.services) addContainer(stack, container);
}

export function addContainer(stack: FakeStack, container: string): void {
  const urn = `urn:pulumi:dev::consortium::${containerType}::${container}`;
  stack.resources.push({ urn, type: "docker:index/container:Container", outputs: {} });
}

const { serverOperations } = operations;

/** Returns the report, without the recommendation of a backup. */
export async function realStatus({ folder, nodes }: FakeStack): Promise<StackReport> {
  const inspect = vi.spyOn(operations, "serverOperations").mockImplementation((plan) => ({
    ...serverOperations(plan),
    async inspect() {
      const containersOn = (server: string) =>
        plan.services
          .filter((one) => one.server === server && nodes.get(one.name).status !== "absent")
          .map(({ name, container }) => ({
            name: container,
            status: nodes.get(name).status,
            restarts: 0,
            image: "",
          }));
      const found = plan.servers.map(({ name }) => [
        name,
        { containers: containersOn(name), disks: [], certificates: [] },
      ]);
      return { servers: Object.fromEntries(found), unreachable: {} };
    },
  }));
  const stackRef = await resolveStack({ stack: "dev", cwd: folder });
  const plan = await openStack(stackRef).deployed();
  vi.mocked(collectStatus).mockReset();
  const report = await collectStatus(stackRef, plan, plan.services).finally(() => inspect.mockRestore());
  vi.mocked(collectStatus).mockResolvedValue({ findings: [] } as never);
  return { ...report, next: (report.next ?? []).filter((one) => !one.includes("backup create")) };
}
