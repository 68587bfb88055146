import { describe, expect, test } from "vitest";
import { planRotation } from "../../src/cli/fabric/certs-rotate.js";
import type { CaRotation } from "../../src/config/ca-rotation.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { caGenerations, nextPhase } from "../../src/topology/changes/ca-rotation.js";
import { plainUpdate } from "../../src/topology/changes/update-conditions.js";
import { planConsenterKeys } from "../../src/topology/fabric/changes/pki/consenter-keys.js";
import { reconcileRevocations } from "../../src/topology/fabric/changes/pki/revocation.js";
import { retiredCertificates } from "../../src/topology/fabric/changes/pki/rotation.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import type { StoredResource } from "../support/state/stored.js";
import { storedAction, storedRecord, storedStatus } from "../support/state/stored.js";
import { stored, testCa } from "../support/test-ca.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";

const date = "2026-01-02T03:04:05Z";
const at = (phase: CaRotation["phase"], generation = 2): CaRotation => ({ generation, phase, date });
const orderers = [0, 1, 2].map((index) => `orderer${index}.example.com`);
const [first = ""] = orderers;

const [ca, tlsCa, nextTlsCa] = await Promise.all(
  ["ca", "tlsca", "tlsca-2"].map((label) => testCa(`${label}.example.com`)),
);
if (!ca || !tlsCa || !nextTlsCa) throw new Error("no CA");
const signers = await Promise.all(["Admin@example.com", ...orderers].map((name) => ca.issue(name)));

/** Returns the TLS keys and certificates of the orderers, as stored in the state. */
async function tlsState(issuer: NonNullable<typeof tlsCa>, hours = 24): Promise<StoredResource[]> {
  const pairs = await Promise.all(orderers.map((name) => issuer.issue(name, hours)));
  return pairs.flatMap(({ state }) =>
    state.map((one) => stored(one.name.replace("-identity", "-tls"), one.outputs)),
  );
}
const oldTls = await tlsState(tlsCa);
const newTls = await tlsState(nextTlsCa);

const entries = (rotation: CaRotation | undefined) => (rotation ? { OrdererOrg: rotation } : {});

function stateWith(started?: CaRotation, applied?: CaRotation, tls = oldTls, deployed = orderers) {
  return [
    ...signers.flatMap(({ state }) => state),
    ...tls,
    storedRecord("fabric-ca-database", { certificates: [], revoked: [], caRotations: entries(started) }),
    storedAction("fabric:Revocations", { serials: [], caRotations: entries(applied) }),
    storedAction("fabric:ChannelConfig", {
      channel: "ch0",
      orderers: deployed.map((name) => ({ name })),
      desired: { ordering: { consensus: { type: "etcdraft", consenters: [] } } },
    }),
  ];
}

function planWith(rotation?: CaRotation, type: "etcdraft" | "BFT" = "etcdraft") {
  const stack = referenceStack();
  const { organization, orderers: placed } = stack.fabric.ordering;
  const ordering = { type, organization, orderers: placed };
  return fabricPlanOf(
    { ...stack, fabric: { ...stack.fabric, version: "3.1", ordering, caRotations: entries(rotation) } },
    "prod",
  );
}

const messages = (plan: ReturnType<typeof planWith>, state: StoredResource[]) =>
  reconcileRevocations(plan, issuedIn(storedStatus(state))).findings.map(({ message }) => message);

test.each([
  { from: undefined, to: at("trust"), cas: { issuing: 1, other: 2 } },
  { from: at("trust"), to: at("reissue"), cas: { issuing: 2, other: 1 } },
  { from: at("reissue"), to: at("complete"), cas: { issuing: 2 } },
  { from: at("complete"), to: at("trust", 3), cas: { issuing: 2, other: 3 } },
])("$from.phase is followed by $to.phase, which trusts $cas", ({ from, to, cas }) => {
  expect(nextPhase(from, date)).toEqual(to);
  expect(caGenerations(to)).toEqual(cas);
});

describe("a CA rotation", () => {
  const trust = at("trust");
  const reissue = at("reissue");
  const complete = at("complete");
  test.each([
    { case: "starts", file: trust, state: stateWith(), message: "" },
    { case: "repeats a failed phase", file: trust, state: stateWith(trust), message: "" },
    {
      case: "continues after forget",
      file: reissue,
      state: stateWith(reissue, undefined, oldTls, []),
      message: "",
    },
    {
      case: "starts after a restore",
      file: trust,
      state: stateWith(undefined, undefined, oldTls, []),
      message: "",
    },
    { case: "advances", file: reissue, state: stateWith(trust, trust), message: "" },
    { case: "completes", file: complete, state: stateWith(reissue, reissue, newTls), message: "" },
    { case: "names any phase in a new stack", file: complete, state: [], message: "" },
    { case: "skips a phase", file: complete, state: stateWith(trust, trust), message: "its own update" },
    { case: "advances after a failure", file: reissue, state: stateWith(trust), message: "has not reached" },
    {
      case: "completes with an old TLS key",
      file: complete,
      state: stateWith(reissue, reissue),
      message: "has not reached",
    },
    { case: "goes back", file: trust, state: stateWith(reissue, trust), message: "cannot be reverted" },
    {
      case: "loses its entry",
      file: undefined,
      state: stateWith(complete, complete),
      message: "cannot be reverted",
    },
    {
      case: "has two deployed orderers",
      file: trust,
      state: stateWith(undefined, undefined, oldTls, orderers.slice(1)),
      message: "fewer than 3",
    },
  ])("that $case: $message", ({ file, state, message }) => {
    expect(messages(planWith(file), state)).toEqual(message ? [expect.stringContaining(message)] : []);
  });

  test("of BFT orderers is refused", () => {
    expect(messages(planWith(trust, "BFT"), stateWith())).toEqual(["a BFT consenter cannot change its keys"]);
  });

  test.each([
    { file: trust, retired: 0 },
    { file: reissue, retired: 7 },
  ])("retires $retired certificates in the phase $file.phase", ({ file, retired }) => {
    const found = retiredCertificates(
      planWith(file).networks.fabric,
      issuedIn(storedStatus(stateWith(trust, trust))),
    );
    expect(found.map((one) => one.date)).toEqual(Array(retired).fill(date));
  });
});

describe("certs rotate", () => {
  const rotate = (identity: string, state = stateWith()) => {
    const issued = issuedIn(storedStatus(state));
    const identities = issued.certificates.map(summarize);
    const inventory = {
      fabric: planWith().networks.fabric,
      issued,
      identities,
      current: [],
      created: new Map(),
    };
    return planRotation(inventory, identity, new Date());
  };

  test("retires the TLS key of a node, and warns that Fabric still accepts it", () => {
    const { revoked, warnings } = rotate(first);
    const retired = retiredCertificates(
      { ...planWith().networks.fabric, revoked },
      issuedIn(storedStatus(stateWith())),
    );
    expect(retired).toMatchObject([{ name: first, issuer: "tlsca.example.com" }]);
    expect(warnings).toEqual([expect.stringContaining("does not check CRLs for TLS")]);
  });

  test("refuses an orderer whose channels would lose their quorum, and so does the preview", () => {
    const state = stateWith(undefined, undefined, oldTls, orderers.slice(0, 2));
    expect(rotate(first, state).refused).toContain("fewer than 3");
    const plan = planWith();
    const fabric = { ...plan.networks.fabric, revoked: rotate(first).revoked };
    expect(messages({ ...plan, networks: { fabric } }, state)).toEqual([
      expect.stringContaining("fewer than 3"),
    ]);
  });
});

describe("consenters keep the TLS keys that their channels know", async () => {
  const plan = planWith(at("reissue"));
  const running = (names: readonly string[]) =>
    names.map((name) => ({ ...stored(`prod-${name}`, {}), type: "docker:index/container:Container" }));
  const record = { ...stored(`${first}-deployed-key`, { input: 2 }), type: "pulumi:index:Stash" };
  test.each([
    { when: "all run", up: orderers, tls: oldTls, held: undefined, pinned: [] },
    { when: "one container is missing", up: orderers.slice(1), tls: oldTls, held: undefined, pinned: [] },
    { when: "two containers are missing", up: [first], tls: oldTls, held: undefined, pinned: [2, 1, 1] },
    { when: "one is rebuilt", up: orderers, tls: oldTls, held: first, pinned: [2, 1, 1] },
    {
      when: "certificates have expired",
      up: orderers,
      tls: await tlsState(tlsCa, 0),
      held: undefined,
      pinned: [2, 1, 1],
    },
  ])("when $when: $pinned", ({ up, tls, held, pinned }) => {
    const conditions = { ...plainUpdate(new Date(), () => false), scope: held ? "recovery" : "all" } as const;
    const state = [...stateWith(at("trust"), at("trust"), tls), ...running(up), record];
    const retired = retiredCertificates(plan.networks.fabric, issuedIn(storedStatus(state)));
    expect([...planConsenterKeys(plan, storedStatus(state), retired, conditions).pinned.values()]).toEqual(
      pinned,
    );
  });
});
