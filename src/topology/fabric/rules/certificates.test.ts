import { expect, test } from "vitest";
import { fabricWith, pathsOf, settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { certificateDrift } from "../../health/drift/certificates.js";
import { leafLifetime } from "../../networks.js";
import { planNetwork } from "../../plan/plan.js";
import { certificateLifetime, manyUsers, revokedOrganization } from "./certificates.js";

const stack = (changes: Record<string, unknown>) => ({
  ...settingsWith(changes),
  fabric: fabricWith(changes),
});

test.each([
  { tier: "production", certificates: { duration: "720h" }, wrong: [] },
  { tier: "production", certificates: { duration: "90m" }, wrong: ["duration"] },
  { tier: "production", certificates: { renewBefore: "8760h" }, wrong: ["renewBefore"] },
  { tier: "trial", certificates: { duration: "5m", renewBefore: "1m" }, wrong: [] },
  { tier: "trial", certificates: { duration: "0h" }, wrong: ["duration"] },
])("reports $wrong for $certificates in tier $tier", ({ tier, certificates, wrong }) => {
  expect(pathsOf(certificateLifetime, stack({ tier, "fabric.certificates": certificates }))).toEqual(
    wrong.map((field) => `fabric.certificates.${field}`),
  );
});

test.each([
  { duration: "8760h", renewBeforeHours: 1440, overdue: 1 },
  { duration: "720h", renewBeforeHours: 240, overdue: 0 },
])(
  "a certificate valid for $duration is renewed $renewBeforeHours h before expiry (overdue with 20 days left: $overdue)",
  ({ duration, renewBeforeHours, overdue }) => {
    const lifetime = leafLifetime(
      planNetwork(stack({ "fabric.certificates": { duration } }), { stack: "prod" }),
    );
    expect(lifetime.renewBeforeHours).toBe(renewBeforeHours);
    expect(certificateDrift({ "peer0 tls": "2026-01-21" }, new Date("2026-01-01"), lifetime)).toHaveLength(
      overdue,
    );
  },
);

test("a revoked identity must belong to an organisation of the stack", () => {
  const revoked = ["Admin@example.com", "peer0.org1.example.com", "Eve@org2.example.com"].map((identity) => ({
    identity,
    key: `sha256:${"0".repeat(64)}`,
    date: "2026-01-01T00:00:00Z",
    serials: ["1"],
  }));
  expect(pathsOf(revokedOrganization, stack({ "fabric.revoked": revoked }))).toEqual([
    "fabric.revoked[2].identity",
  ]);
});

test.each([
  { count: 50, paths: [] },
  { count: 51, paths: ["fabric.organizations.Org1.users"] },
])("an organisation with $count users gets a warning at $paths", ({ count, paths }) => {
  const users = Array.from({ length: count }, (_, index) => `user${index}`);
  expect(pathsOf(manyUsers, stack({ "fabric.organizations.Org1.users": users }))).toEqual(paths);
});
