import { expect, test } from "vitest";
import { lastDeliveries } from "./deliveries.js";

// The format of Alertmanager 0.28. test/integration/notifications.integration.test.ts runs Debian's version.
const line = (message: string, receiver: string, rest = "") =>
  `level=WARN msg="${message}" component=dispatcher receiver="${receiver}" integration=webhook[0] aggrGroup="{}:{alertname=\\"x\\"}" ${rest}`;
const retry = (error: string) =>
  line("Notify attempt failed, will retry later", "on call", `err=${JSON.stringify(error)}`);
const refused = retry('Post "https://h/SECRET": connect: connection refused');
const canceled = (receiver: string, code: number) =>
  `${receiver}/webhook[0]: notify retry canceled after 1 attempts: unexpected status code ${code}: SECRET`;

test.each([
  { given: "a later delivery", lines: [refused, line("Notify success", "on call")], failure: undefined },
  {
    given: "a delivery to another receiver",
    lines: [refused, line("Notify success", "heartbeat")],
    failure: "connection refused",
  },
  {
    given: "a response that imitates a delivery",
    lines: [retry('SECRET" msg="Notify success')],
    failure: "see npx consortium logs alertmanager",
  },
  {
    given: "two failures in one line",
    lines: [`msg="Notify for alerts failed" err="${canceled("SECRET", 500)}; ${canceled("on call", 403)}"`],
    failure: "HTTP 403",
  },
])("after $given, the failure is $failure", ({ lines, failure }) => {
  const integration = "on call/webhook[0]";
  expect(lastDeliveries(lines, [integration, "on call/email[0]"])).toEqual([{ integration, failure }]);
});
