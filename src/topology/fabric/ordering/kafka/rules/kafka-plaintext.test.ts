import { expect, test } from "vitest";
import { pathsOf, settingsWith } from "../../../../rules/testing/stack.js";
import type { KafkaStack } from "../context.js";
import { kafkaPlaintext } from "./kafka-plaintext.js";

test.each([
  { tier: "production", tls: undefined, warned: false },
  { tier: "economy", tls: undefined, warned: false },
  { tier: "trial", tls: undefined, warned: true },
  { tier: "production", tls: false, warned: true },
  { tier: "trial", tls: true, warned: false },
])("tier $tier, tls $tls warns of plain traffic: $warned", ({ warned, ...written }) => {
  const changes = {
    tier: written.tier,
    "fabric.ordering.tls": written.tls,
  };
  expect(pathsOf(kafkaPlaintext, settingsWith(changes) as KafkaStack)).toEqual(
    warned ? ["fabric.ordering.tls"] : [],
  );
});
