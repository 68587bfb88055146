import { expect, test } from "vitest";
import { parse } from "yaml";
import { settingsWith } from "../../../test/support/topology/rules/stack.js";
import { planNetwork } from "./plan.js";
import { renderServices } from "./render.js";

test("a public file is rendered with its content, and a key by its name", () => {
  const settings = settingsWith({ "fabric.ordering.kafkaProperties": { "num.io.threads": 16 } });
  const plan = planNetwork(settings, { stack: "test" });
  const services = plan.services.filter(({ name }) => ["kafka1", "peer0.org1.example.com"].includes(name));
  const text = renderServices(plan, settings.images, services);
  expect(Object.keys(parse(text))).toEqual(["kafka1", "peer0.org1.example.com"]);
  expect(text).toMatch(/^ +num.io.threads=16$/m);
  expect(parse(text)["peer0.org1.example.com"]).toMatchObject({
    env: { FABRIC_LOGGING_SPEC: "info" },
    files: {
      "/etc/hyperledger/peer/tls/server.key": { mode: "0600", fromState: "peer0.org1.example.com/tls/key" },
    },
  });
});
