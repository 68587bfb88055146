import { createPublicKey } from "node:crypto";
import { expect, test } from "vitest";
import { storedRecord, storedResource, storedStatus } from "../../../../../test/support/state/stored.js";
import { stored, testCa } from "../../../../../test/support/test-ca.js";
import { settingsWith } from "../../../../../test/support/topology/rules/stack.js";
import { fabricPlanOf, referenceStack } from "../../../../../test/support/topology/stack.js";
import { revocation } from "../../../../config/fabric/certificates.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { State } from "../../../../state/resources.js";
import { settingsOutput, settingsType } from "../../../../state/settings.js";
import { updateRefusals } from "../../../rules/updates.js";
import { reconcileRevocations } from "./revocation.js";
import { deliveredIn } from "./unnamed-keys.js";

const eve = "Eve@org1.example.com";
const peer = "peer0.org1.example.com";
const removed = "peer1.org1.example.com";
const ca = await testCa();
const formerCa = await testCa();
const keys = {
  generated: await ca.issue(eve),
  next: await ca.issue(eve),
  csr: await ca.issue(eve),
  otherCsr: await ca.issue(eve),
  peer: await ca.issue(peer),
  earlierPeer: await ca.issue(peer),
  removed: await ca.issue(removed),
  ofFormerCa: await formerCa.issue(removed),
  otherOrganization: await ca.issue("peer0.org9.example.com"),
};
type Name = keyof typeof keys;
const fingerprint = (name: Name) => summarize(keys[name].certificate).key;

interface Case {
  readonly change: string;
  /** The keys in the state, in addition to `generated` and `peer`. */
  readonly has?: readonly Name[];
  readonly certified?: readonly Name[];
  /** Eve's CSR in the deployed plan, and in the new one. */
  readonly before?: Name;
  readonly after?: Name;
  readonly exported?: readonly Name[];
  readonly revoked?: readonly Name[];
  readonly unrevoked?: readonly string[];
  readonly refused: readonly Name[];
}

function planWith(csr: Name | undefined) {
  const stack = referenceStack();
  Object.assign(stack.fabric.organizations.Org1 ?? {}, { users: ["Eve"] });
  const plan = fabricPlanOf(stack, "prod");
  const publicKey = csr && createPublicKey(keys[csr].key).export({ type: "spki", format: "pem" });
  Object.assign(plan.networks.fabric.organizations[0] ?? {}, { enrollments: { Eve: { publicKey } } });
  return plan;
}

function statusOf(
  { has = [], certified = [], before, exported = [], revoked = [] }: Partial<Case>,
  more: State = [],
) {
  const entryOf = (name: Name) => ({
    identity: summarize(keys[name].certificate).name,
    key: fingerprint(name),
    serials: [keys[name].serial],
    date: "2026-01-01T00:00:00Z",
  });
  return storedStatus([
    stored("Org1-ca-cert", { certPem: ca.certificate }),
    ...(["generated", "peer", ...has] as const).flatMap((name) => keys[name].state),
    storedRecord("fabric-ca-database", {
      certificates: certified.map((name) => keys[name].certificate),
      revoked: revoked.map(entryOf),
      exportedKeys: exported.map(fingerprint),
    }),
    storedResource(settingsType, "settings", {
      gzip: settingsOutput({ settings: {}, written: {}, plan: planWith(before) }),
    }),
    ...more,
  ]);
}

test.each<Case>([
  { change: "none", refused: [] },
  {
    change: "none, for a user that always had a CSR",
    certified: ["csr"],
    before: "csr",
    after: "csr",
    refused: [],
  },
  { change: "a CSR is added", after: "csr", refused: ["generated"] },
  {
    change: "a CSR is added after a revocation",
    certified: ["next"],
    revoked: ["next"],
    after: "csr",
    refused: ["generated"],
  },
  {
    change: "a CSR is added, and a failed update has revoked the key",
    has: ["next"],
    revoked: ["generated"],
    after: "csr",
    refused: [],
  },
  {
    change: "a CSR was added earlier",
    certified: ["csr"],
    before: "csr",
    after: "csr",
    exported: ["generated"],
    refused: ["generated"],
  },
  { change: "a CSR is replaced", certified: ["csr"], before: "csr", after: "otherCsr", refused: ["csr"] },
  {
    change: "a CSR is replaced and revoked",
    certified: ["csr"],
    before: "csr",
    after: "otherCsr",
    revoked: ["csr"],
    refused: [],
  },
  {
    change: "a CSR is removed",
    certified: ["csr"],
    before: "csr",
    exported: ["generated"],
    refused: ["csr"],
  },
  { change: "a CSR returns", certified: ["csr"], after: "csr", refused: ["generated"] },
  {
    change: "a CSR is removed, and its key is listed",
    certified: ["csr"],
    before: "csr",
    unrevoked: [fingerprint("csr")],
    refused: [],
  },
  {
    change: "a CSR is removed, and another key is listed",
    certified: ["csr"],
    before: "csr",
    unrevoked: [fingerprint("otherCsr")],
    refused: ["csr"],
  },
  { change: "a node is removed", has: ["removed"], refused: ["removed"] },
  { change: "a node is removed and listed", has: ["removed"], unrevoked: [removed], refused: [] },
  { change: "a node was removed earlier", certified: ["removed"], refused: ["removed"] },
  { change: "a node was removed and revoked", certified: ["removed"], revoked: ["removed"], refused: [] },
  { change: "a recovery has replaced a node's key", certified: ["earlierPeer"], refused: [] },
  { change: "an organisation has left", certified: ["otherOrganization"], refused: [] },
  { change: "an organisation has returned with a new CA", certified: ["ofFormerCa"], refused: [] },
])("the change '$change' is refused for the keys $refused", ({ after, unrevoked, refused, ...state }) => {
  const settings = settingsWith();
  Object.assign(settings.fabric ?? {}, { unrevoked });
  const findings = updateRefusals({ settings, written: {}, plan: planWith(after), status: statusOf(state) });
  expect(findings.filter(({ rule }) => rule === "key-not-revoked").map(({ found }) => found)).toEqual(
    refused.map((name) => fingerprint(name).slice(0, 19)),
  );
});

test.each([
  { created: "2026-01-01T00:00:00Z", isDelivered: true },
  { created: "2026-01-03T00:00:00Z", isDelivered: false },
])(
  "a removed node's key from $created may have reached a server: $isDelivered",
  ({ created, isDelivered }) => {
    const status = statusOf({}, [
      { ...storedResource("consortium:index:Revision", "revision"), modified: "2026-01-02T00:00:00Z" },
      ...keys.removed.state.map((one) => ({ ...one, created })),
    ]);
    const { certificates } = deliveredIn(planWith(undefined).networks.fabric, status);
    expect(certificates.includes(keys.removed.certificate)).toBe(isDelivered);
  },
);

test.each<Partial<Case> & { readonly entries: readonly Name[] }>([
  { change: "a recovery has replaced a node's key", certified: ["earlierPeer"], entries: ["earlierPeer"] },
  {
    change: "the replaced key is revoked already",
    certified: ["earlierPeer"],
    revoked: ["earlierPeer"],
    entries: ["earlierPeer"],
  },
  { change: "a node was removed", certified: ["removed"], entries: [] },
  { change: "a user had another key", certified: ["csr"], entries: [] },
])("after the change '$change', the update revokes $entries", ({ entries, ...state }) => {
  const plan = planWith(undefined);
  const { fabric } = reconcileRevocations(plan, deliveredIn(plan.networks.fabric, statusOf(state))).plan
    .networks;
  expect(fabric.revoked).toMatchObject(
    entries.map((name) => ({ identity: peer, key: fingerprint(name), serials: [keys[name].serial] })),
  );
  for (const entry of fabric.revoked) expect(revocation.parse(entry)).toEqual(entry);
});
