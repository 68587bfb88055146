import { expect, test } from "vitest";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { selectServices } from "../../operations/selection.js";
import type { ObservedContainer } from "../../runtime/docker/container-state.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { serviceListText, serviceRows } from "./list.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "dev" });
const services = selectServices(plan, ["kafka1", "kafka2", "kafka3"]);
const container: ObservedContainer = {
  name: "dev-kafka1",
  role: "kafka",
  status: "running",
  exitCode: 0,
  restarts: 0,
  upSeconds: 61,
  image: "sha256:0123456789abcdef",
};
const unplanned = { ...container, name: "dev-kafka9", status: "exited", exitCode: 1 };
const servers = {
  k1: { containers: [container, unplanned], disks: [], certificates: [] },
  k2: { containers: [], disks: [], certificates: [] },
};

test("the table lists planned services, including absent and unknown ones, and unplanned containers", () => {
  expect(
    serviceListText(serviceRows(plan, services, { servers }, "all")),
  ).toBe(`SERVER  CONTAINER   ROLE                 STATE       UP     RESTARTS  IMAGE ID
k1      dev-kafka1  kafka                running     1m 1s  0         0123456789ab
k2      dev-kafka2  kafka                absent      -      -         -
k3      dev-kafka3  kafka                unknown     -      -         -
k1      dev-kafka9  kafka (not planned)  exited (1)  1m 1s  0         0123456789ab
`);
});

test("a selection returns only the selected services", () => {
  expect(serviceRows(plan, services, { servers }, "selected").map((row) => row.container)).toEqual([
    "dev-kafka1",
    "dev-kafka2",
    "dev-kafka3",
  ]);
});

test("a malicious label cannot forge a row or write to the clipboard", () => {
  const role = "x\nk2      dev-kafka2  kafka  running\u001b]52;c;cm0gLXJm\u0007";
  const probe = { containers: [{ ...unplanned, role }], disks: [], certificates: [] };
  const lines = serviceListText(serviceRows(plan, [], { servers: { k1: probe } }, "all")).split("\n");
  expect(lines).toHaveLength(3);
  expect(lines[1]).toContain(
    String.raw`x\nk2      dev-kafka2  kafka  running\u001b]52;c;cm0gLXJm\u0007 (not planned)`,
  );
});
