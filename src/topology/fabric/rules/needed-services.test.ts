import { expect, test } from "vitest";
import { referenceStack, settingsOf } from "../../../../test/support/topology/stack.js";
import { emptyStatus } from "../../../state/status.js";
import { planNetwork } from "../../plan/plan.js";
import { updateRefusals } from "../../rules/updates.js";

test.each([
  { name: "CORE_PEER_GATEWAY_ENABLED", value: "false", isRefused: true },
  { name: "CORE_PEER_DISCOVERY_ENABLED", value: "yes", isRefused: true },
  { name: "CORE_PEER_GATEWAY", value: "true", isRefused: true },
  { name: "CORE_PEER_DISCOVERY_ENABLED", value: "True", isRefused: false },
  { name: "CORE_PEER_DISCOVERY_AUTHCACHEENABLED", value: "false", isRefused: false },
])("an update with $name=$value is refused: $isRefused", ({ name, value, isRefused }) => {
  const settings = settingsOf({ ...referenceStack(), overrides: { peer: { env: { [name]: value } } } });
  const plan = planNetwork(settings, { stack: "dev" });
  const paths = updateRefusals({ settings: settings as never, plan, written: {}, status: emptyStatus })
    .filter(({ rule }) => rule === "peer-service-disabled")
    .map(({ path }) => path);
  expect(paths).toEqual(isRefused ? [`overrides.peer.env.${name}`] : []);
});
