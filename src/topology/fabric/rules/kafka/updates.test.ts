import { expect, test } from "vitest";
import { storedResource, storedStatus } from "../../../../../test/support/state/stored.js";
import { settingsWith } from "../../../../../test/support/topology/rules/stack.js";
import { settingsOutput, settingsType } from "../../../../state/settings.js";
import { emptyStatus } from "../../../../state/status.js";
import { planNetwork } from "../../../plan/plan.js";
import { updateRefusals } from "../../../rules/updates.js";

function proposed(tls: boolean | undefined, address: string) {
  const settings = settingsWith({ "fabric.ordering.tls": tls, "servers.k1.address": address });
  return { settings, written: {}, plan: planNetwork(settings, { stack: "test" }) };
}

function deployedWith(tls: boolean, address: string) {
  const gzip = settingsOutput({ ...proposed(tls, address), settings: {} });
  return storedStatus([storedResource(settingsType, "settings", { gzip })]);
}

test.each([
  { tls: undefined, deployed: undefined, address: "8.8.8.8", refused: [] },
  { tls: false, deployed: undefined, address: "10.0.0.1", refused: [] },
  { tls: false, deployed: undefined, address: "240.0.0.1", refused: [] },
  { tls: false, deployed: undefined, address: "8.8.8.8", refused: ["kafka-exposed"] },
  { tls: false, deployed: false, address: "8.8.8.8", refused: [] },
  { tls: undefined, deployed: false, address: "10.0.0.1", refused: ["kafka-tls-unstated"] },
  { tls: undefined, deployed: true, address: "10.0.0.1", refused: [] },
])(
  "tls=$tls at $address with $deployed deployed is refused by $refused",
  ({ tls, deployed, address, refused }) => {
    const status = deployed === undefined ? emptyStatus : deployedWith(deployed, address);
    const findings = updateRefusals({ ...proposed(tls, address), status });
    expect(findings.map(({ rule }) => rule).filter((rule) => rule.startsWith("kafka-"))).toEqual(refused);
  },
);
