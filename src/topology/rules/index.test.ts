import { expect, test } from "vitest";
import { ruleGroups } from "./index.js";
import { repeated } from "./rule.js";

const rules = ruleGroups.flatMap((group) => group.rules);

test("rule IDs are unique", () => {
  expect(repeated(rules, ({ id }) => id)).toEqual([]);
});

test("every rule has a description and a source", () => {
  for (const { id, holds, source } of rules) {
    expect(id).toMatch(/^[a-z][a-z-]+[a-z]$/);
    expect(holds, id).toMatch(/^.{10,}[^.]$/);
    expect(source, id).not.toBe("");
  }
});

test("exactly these warnings can be accepted", () => {
  const warnings = rules.filter(({ severity }) => severity === "warning").map(({ id }) => id);
  expect(warnings.sort()).toEqual([
    "accept-unused",
    "anchor-missing",
    "backup-rest-depth",
    "batch-pair",
    "chaincode-dependencies",
    "chaincode-message-size",
    "channel-redundancy",
    "collection-without-peer",
    "compose-data-nested",
    "compose-file-twice",
    "compose-file-unread",
    "compose-source-twice",
    "consenter-surplus",
    "csr-revoked",
    "earlier-key-valid",
    "edition-limit",
    "fisco-accepts-nothing",
    "fisco-agency-nodes",
    "fisco-agency-observers",
    "fisco-agency-weight",
    "fisco-log-level",
    "fisco-missing-fixes",
    "fisco-permission-control",
    "fisco-single-server",
    "fisco-surplus",
    "fisco-untested-version",
    "image-tag",
    "image-unpinned",
    "kafka-heap",
    "kafka-plaintext",
    "load-balancer-open",
    "many-users",
    "orderer-single",
    "orderer-zones",
    "overlay-missing",
    "overlay-twice",
    "override-memory",
    "override-pair",
    "preferred-size",
    "public-address",
    "reference-unused",
    "registry-unused",
    "shared-server",
    "signer-unused",
    "single-zone",
    "state-database-mixed",
    "wefe-contract-import",
    "wefe-data-shared",
    "wefe-database-image",
    "wefe-default-credentials",
    "wefe-directory-writable",
    "wefe-memory",
    "wefe-root-organization",
    "wefe-shared-server",
    "zone-majority",
    "zone-partial",
    "zookeeper-single",
  ]);
});
