import { expect, test } from "vitest";
import { storedResource, storedStatus } from "../../../../test/support/state/stored.js";
import { settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { settingsOutput, settingsType } from "../../../state/settings.js";
import { planNetwork } from "../../plan/plan.js";
import { updateRefusals } from "../../rules/updates.js";
import { bftFindings } from "./bft.js";
import type { FabricStack } from "./stack.js";

const four = { orderer0: "o1", orderer1: "o2", orderer2: "o3", orderer3: "p1" };

/** Returns the findings for four BFT orderers with these changes. */
const found = (changes: Readonly<Record<string, unknown>> = {}) =>
  bftFindings(
    settingsWith({
      tier: "trial",
      "fabric.version": "3.1",
      "fabric.ordering.type": "BFT",
      "fabric.ordering.orderers": four,
      ...changes,
    }) as FabricStack,
  ).map(({ rule, path }) => `${path} ${rule}`);

const options = "fabric.ordering.options";

test.each([
  { written: {}, findings: [] },
  { written: { requestForwardTimeout: "20s" }, findings: [] },
  { written: { requestForwardTimeout: "21s" }, findings: [`${options}.requestForwardTimeout bft-times`] },
  { written: { requestComplainTimeout: "4m" }, findings: [`${options}.requestComplainTimeout bft-times`] },
  { written: { viewChangeTimeout: "4s" }, findings: [`${options}.viewChangeResendInterval bft-times`] },
  { written: { requestPoolSize: 20 }, findings: [] },
  { written: { requestPoolSize: 19 }, findings: [`${options}.requestPoolSize bft-pool`] },
])("reports $findings for the options $written", ({ written, findings }) => {
  expect(found({ [options]: written })).toEqual(findings);
});

test.each([
  { zones: ["a", "b", "c", "d"], findings: [] },
  // Three of four orderers must sign each block, so no zone may contain two orderers.
  { zones: ["a", "b", "c", "a"], findings: ["fabric.ordering.orderers orderer-zones"] },
])("reports $findings for orderers in the zones $zones", ({ zones, findings }) => {
  const servers = Object.values(four).map((server, index) => [`servers.${server}.zone`, zones[index]]);
  expect(found({ tier: "production", ...Object.fromEntries(servers) })).toEqual(findings);
});

test("BFT orderers must belong to an organisation, like Raft orderers", () => {
  expect(found({ "fabric.ordering.organization": undefined })).toEqual([
    "fabric.ordering.organization ordering-organization",
  ]);
});

test.each([
  { version: "3.1", tag: "3.1.2", paths: [] },
  { version: "3.1", tag: "3.1.10", paths: [] },
  { version: "3.1.0", tag: "approved", paths: ["fabric.version"] },
  { version: "3.1", tag: "3.1.1", paths: ["images.references.fabric-orderer"] },
  { version: "3.1", tag: "3.1.1", deployed: "3.1.1", paths: [] },
  { version: "3.1", tag: "3.1.1", deployed: "3.1.2", paths: ["images.references.fabric-orderer"] },
])(
  "BFT on $version with the tag $tag, after $deployed, is refused at $paths",
  ({ version, tag, deployed, paths }) => {
    const withTag = (one: string) =>
      settingsWith({
        "fabric.version": version,
        "fabric.ordering.type": "BFT",
        "fabric.ordering.orderers": four,
        "images.references": { "fabric-orderer": `registry.example.com/fabric-orderer:${one}` },
      });
    const settings = withTag(tag);
    const plan = planNetwork(settings, { stack: "test" });
    const gzip = deployed && settingsOutput({ settings: withTag(deployed), written: {}, plan });
    const status = storedStatus([storedResource(settingsType, "settings", { gzip })]);
    const findings = updateRefusals({ settings, written: {}, plan, status });
    expect(findings.filter(({ rule }) => rule === "bft-version").map(({ path }) => path)).toEqual(paths);
  },
);
