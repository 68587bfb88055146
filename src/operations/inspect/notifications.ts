import { z } from "zod";
import { serverOf } from "../../actions/gates/member.js";
import { httpGet, httpPost, shortReason } from "../../runtime/exchange.js";
import { poll } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { integrationsIn } from "../../topology/plan/monitoring/alertmanager.js";
import { type Delivery, lastDeliveries } from "../../topology/plan/monitoring/deliveries.js";

/** With the default route, Alertmanager sends after 10 s, and waits 60 s for a response. */
export const deliverySeconds = 90;

const statusSchema = z.object({ config: z.object({ original: z.string() }) });
const alertsSchema = z.array(z.object({ receivers: z.array(z.object({ name: z.string() })) }));

/** Returns the stack's own Alertmanager, if it is among these services. */
export const alertmanagerIn = (services: readonly PlannedService[]) =>
  services.find(({ role }) => role === "alertmanager");

async function connect(plan: Plan, service: PlannedService, runtime: Runtime) {
  const handle = await runtime.to({ ...service, server: serverOf(plan, service) });
  const { address = "", port = 0 } = service.ports[0] ?? {};
  const call = async <T>(name: string, schema: z.ZodType<T>, sent?: object): Promise<T> => {
    const request = [await handle.dial(address, port), address, `/api/v2/${name}`] as const;
    const { status, body } = await (sent ? httpPost(...request, JSON.stringify(sent)) : httpGet(...request));
    if (status !== 200) throw new Error(`Alertmanager returned HTTP ${status}`);
    try {
      return schema.parse(JSON.parse(body || "null"));
    } catch {
      // The parser's message would quote the response, which may have a secret URL.
      throw new Error("Alertmanager's response is invalid");
    }
  };
  return {
    call,
    integrations: await call(
      "status",
      statusSchema.transform(({ config }) => integrationsIn(config.original)),
    ),
    log: async () => (await handle.searchLog("Notify ", { tail: 5000 })).split("\n"),
  };
}

/** Reports the integrations whose last notification failed, if Alertmanager is among the running services. */
export async function notificationFindings(
  plan: Plan,
  running: readonly PlannedService[],
  runtime: Runtime,
): Promise<StatusFinding[]> {
  const service = alertmanagerIn(running);
  if (!service) return [];
  try {
    const { integrations, log } = await connect(plan, service, runtime);
    const names = integrations.map(({ name }) => name);
    return lastDeliveries(await log(), names)
      .filter(({ failure }) => failure)
      .map(({ integration, failure }) => ({
        level: "bad",
        subject: `receiver ${integration}`,
        message: `the last notification failed: ${failure}`,
        alarm: "notification-failed",
      }));
  } catch (error) {
    return [
      { level: "unknown", subject: "notifications", message: `cannot be checked: ${shortReason(error)}` },
    ];
  }
}

/** Fires an alert, and returns the next result of each integration that its labels are routed to. */
export async function sendTestAlert(
  plan: Plan,
  service: PlannedService,
  labels: Readonly<Record<string, string>>,
  runtime: Runtime,
): Promise<Delivery[]> {
  const { call, integrations, log } = await connect(plan, service, runtime);
  const earlier = new Set(await log());
  const annotations = { summary: `${plan.stack}: test notification; no action is needed` };
  await call("alerts", z.unknown(), [{ labels, annotations }]);
  const filters = Object.entries(labels).map(
    ([key, value]) => `filter=${encodeURIComponent(`${key}=${JSON.stringify(value)}`)}`,
  );
  const [alert] = await call(`alerts?silenced=false&inhibited=false&${filters.join("&")}`, alertsSchema);
  const routed = integrations
    .filter(({ receiver }) => alert?.receivers.some(({ name }) => name === receiver))
    .map(({ name }) => name);
  const results = await poll(
    { pauseMs: 1000 },
    async () =>
      lastDeliveries(
        (await log()).filter((line) => !earlier.has(line)),
        routed,
      ),
    (found, elapsedMs) => found.length === routed.length || elapsedMs > deliverySeconds * 1000,
  );
  const failure = `no result within ${deliverySeconds} s; the receiver does not respond, or the route delays the alert`;
  return routed.map(
    (integration) => results.find((one) => one.integration === integration) ?? { integration, failure },
  );
}
