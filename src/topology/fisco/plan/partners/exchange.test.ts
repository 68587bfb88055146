import { createPublicKey, generateKeyPairSync, X509Certificate } from "node:crypto";
import { describe, expect, test } from "vitest";
import type { StoredResource } from "../../../../../test/support/state/stored.js";
import { storedAction, storedCommand, storedStatus } from "../../../../../test/support/state/stored.js";
import {
  type FiscoInput,
  generateFiscoMaterial,
  genesisRecordOf,
  keySources,
  serversOf,
  settingsOf,
  sourcesOf,
  testTime,
} from "../../../../../test/support/topology/fisco/chain.js";
import { stackWith } from "../../../../../test/support/topology/fisco/stack.js";
import { type Sealed, seal } from "../../../../protocols/exchange.js";
import { signingRequest } from "../../../../protocols/fisco/certificate.js";
import { rsaSigner } from "../../../../protocols/fisco/signer.js";
import type { Packages } from "../../../plan/context.js";
import { firewallsOf } from "../../../plan/firewall/openings.js";
import { planStack } from "../../../plan/plan.js";
import { runRules } from "../../../rules/rule.js";
import { compareFiscoGenesis } from "../../changes/genesis-changes.js";
import { desiredFiscoGenesis } from "../../changes/genesis-record.js";
import { nextRecord, withHistory } from "../../changes/history.js";
import { refusedFiles, removedNodes, restoreRefusal } from "../../changes/partners.js";
import { unsupportedChanges } from "../../changes/refusals.js";
import { fiscoStackRules } from "../../rules/index.js";
import { agencySubject } from "../certificates/planned.js";
import { planMaterial } from "../material.js";
import type { Invitation, JoinRequest } from "../types.js";
import { invitationKind, parseInvitation, parseRequest, requestKind } from "./files.js";

const rsa = (modulusLength = 2048) =>
  generateKeyPairSync("rsa", { modulusLength })
    .privateKey.export({ type: "pkcs8", format: "pem" })
    .toString();
const shopKey = rsa();
const otherKey = rsa();
const csrOf = (key: string) => signingRequest(agencySubject("shop"), rsaSigner(key));
const day = (number: number) => new Date(testTime.getTime() + number * 86_400_000);
const servers = serversOf(Object.fromEntries([..."abcdef"].map((name) => [name, undefined])));

const node = {
  name: "n1",
  address: "10.0.0.6",
  p2pPort: 30_300,
  id: "1".repeat(128),
  role: "sealer",
  weight: 1,
} as const;
const observer = {
  ...node,
  name: "n2",
  p2pPort: 31_300,
  id: "2".repeat(128),
  role: "observer",
  weight: 0,
} as const;
const content: JoinRequest = {
  agency: "shop",
  chainId: "chain0",
  groupId: "group0",
  csr: csrOf(shopKey),
  nodes: [node],
};
const requestWith = (changes: Partial<JoinRequest> = {}, created = 0) =>
  seal(requestKind, { ...content, ...changes }, day(created));

/** Plans an update on a day. `done(waiting)` is the state after it, and `failed` if it stops early. */
function update(
  input: FiscoInput,
  fiscoExchange: Packages["fiscoExchange"] & {},
  state: readonly StoredResource[],
  on: number,
) {
  const { plan: planned, findings } = planStack(settingsOf(input, { servers }), {
    stack: "prod",
    packages: { fiscoExchange },
  });
  const { fisco } = planned.networks;
  if (!fisco) throw new Error("no chain");
  const plan = withHistory(planned, fisco, storedStatus(state));
  const record = nextRecord(fisco, storedStatus(state));
  const applied = { revision: record.revision, chain: input, nodes: [{ name: "n4", id: "4".repeat(128) }] };
  const checks = plan.services.map(({ name, server, volumes }) =>
    storedCommand(
      "request-deletion",
      { quorum: "fisco", member: { name, server: { name: server }, volumes: [volumes[0]?.name] } },
      `${name}-quorum-check`,
    ),
  );
  const errors = [
    ...findings,
    ...refusedFiles(fisco, storedStatus(state), day(on)),
    ...unsupportedChanges(planned, fisco, storedStatus(state)),
  ];
  return {
    plan,
    fisco,
    record,
    errors: errors.map(({ message }) => message),
    dials: (name: string) =>
      Object(
        plan.services.find((one) => one.name === name)?.files.find(({ path }) => path === "/data/nodes.json")
          ?.source,
      ).text,
    failed: [storedAction("fisco:ChainRecord", record), ...state.slice(1)],
    done: (...waiting: string[]) => [
      storedAction("fisco:ChainRecord", record),
      storedAction("fisco:ConsensusMembership", applied, { waiting }),
      ...checks,
    ],
  };
}

const bank = { n1: "a", n2: "b", n3: "c", n4: "d" };

function founder(
  requests: Record<string, Sealed<JoinRequest>>,
  state = created,
  { on = 1, nodes = bank, granted = {} } = {},
) {
  const partners = Object.fromEntries(
    Object.keys(requests).map((name) => [name, { request: name, nodes: granted }]),
  );
  return update({ version: "3.2.0", agencies: { bank: { nodes } }, partners }, { requests }, state, on);
}

const created: readonly StoredResource[] = founder({}, []).done();
const admitted = founder({ shop: requestWith() });
const issued = generateFiscoMaterial(admitted.fisco, sourcesOf(admitted.fisco));
const offer: Invitation = {
  agency: "shop",
  founder: ["bank"],
  genesis: issued.get("fisco/genesis") ?? "",
  ca: issued.get("fisco/chain/certificate") ?? "",
  certificate: issued.get("fisco/agency/shop/certificate") ?? "",
  nodes: [
    { name: "n1", agency: "bank", address: "10.0.0.1", p2pPort: 30_300 },
    { name: "n1", agency: "shop", address: "10.0.0.6", p2pPort: 30_300 },
    { name: "n1", agency: "later", address: "10.0.0.9", p2pPort: 30_300 },
  ],
};
const invitationWith = (changes: Partial<Invitation> = {}, on = 0) =>
  seal(invitationKind, { ...offer, ...changes }, day(on));

function agency(
  invitation: Sealed<Invitation> | undefined,
  state: readonly StoredResource[] = [],
  more: Partial<FiscoInput> = {},
  key = shopKey,
) {
  const publicKeyPem = createPublicKey(key).export({ type: "spki", format: "pem" });
  const ca = { urn: "::fisco-keys-agency-shop", name: "", type: "", outputs: { publicKeyPem } };
  const input = { version: "3.2.0", agencies: { shop: { nodes: { n1: "f" } } }, invitation: "file", ...more };
  return update(input, { requests: {}, invitation }, [...state, ca], 1);
}

describe("a file is refused", () => {
  const text = (file: object) => JSON.stringify(file);
  const signature = /(.)(.{8}\n-----END)/;
  test.each([
    ["with a private key", text(requestWith({ csr: shopKey })), "the file has a private key"],
    ["if it is truncated", text(requestWith()).slice(0, 900), "truncated"],
    ["if it is altered", text({ ...requestWith(), agency: "bank" }), "the file was altered"],
    ["if it is an invitation", text(invitationWith()), "not a fisco-request"],
    ["with a weak key", text(requestWith({ csr: csrOf(rsa(1024)) })), "2048 bits or more"],
    [
      "with a wrong signature",
      text(
        requestWith({
          csr: content.csr.replace(signature, (_, one, rest) => `${one === "A" ? "B" : "A"}${rest}`),
        }),
      ),
      "the CSR is not signed",
    ],
    [
      "with a name twice",
      text(requestWith({ nodes: [node, { ...observer, name: "N1" }] })),
      "two nodes have the name n1",
    ],
    [
      "with an ID twice",
      text(requestWith({ nodes: [node, { ...observer, id: node.id }] })),
      "two nodes have the ID",
    ],
    [
      "with a host name",
      text(requestWith({ nodes: [{ ...node, address: "a; reboot" }] })),
      "nodes.0.address is invalid",
    ],
    ["with a path as name", text(requestWith({ agency: "../shop" })), "agency is invalid"],
    [
      "with a voting observer",
      text(requestWith({ nodes: [{ ...observer, weight: 1 }] })),
      "exactly the sealers have a weight",
    ],
  ])("as a request %s", (_, file, message) => {
    expect(() => parseRequest(file)).toThrow(message);
  });

  test.each([
    ["with a second root", { ca: offer.ca + offer.certificate }, "ca is invalid"],
    ["from another CA", { ca: offer.certificate }, "not a CA certificate from the chain's CA"],
    ["with another agency's certificate", { agency: "other" }, "does not have the subject of other"],
  ])("as an invitation %s", (_, changes, message) => {
    expect(() => parseInvitation(text(invitationWith(changes)))).toThrow(message);
  });

  test("only then", () => {
    expect(parseRequest(text(requestWith()))).toMatchObject(content);
    expect(parseInvitation(text(invitationWith()))).toMatchObject(offer);
  });
});

describe("the founder", () => {
  const joined = admitted.done();
  const removal = founder({}, joined);
  const other = { agency: "other", csr: csrOf(otherKey) };
  test.each<[string, ReturnType<typeof founder>, string | undefined]>([
    ["a new request", admitted, undefined],
    ["an expired request", founder({ shop: requestWith() }, created, { on: 31 }), "the file expired"],
    [
      "the request in use, after it has expired",
      founder({ shop: requestWith() }, joined, { on: 400 }),
      undefined,
    ],
    ["a newer request", founder({ shop: requestWith({ nodes: [node, observer] }, 1) }, joined), undefined],
    ["an older request", founder({ shop: requestWith({}, -1) }, joined), "older than the one in use"],
    [
      "a request with another CA key",
      founder({ shop: requestWith({ csr: other.csr }, 1) }, joined),
      "with another CA key",
    ],
    [
      "a request for another chain",
      founder({ shop: requestWith({ chainId: "chain1" }) }),
      "chain1/group0, not chain0/group0",
    ],
    ["a request under another name", founder({ other: requestWith() }), "from shop, not other"],
    [
      "the name of its own agency",
      founder({ Bank: requestWith({ agency: "Bank" }) }),
      "already has an agency bank",
    ],
    [
      "the ID of its own node",
      founder({ shop: requestWith({ nodes: [{ ...node, id: "4".repeat(128) }] }) }),
      "shop/n1 has the node ID of n4",
    ],
    [
      "the endpoint of its own node",
      founder({ shop: requestWith({ nodes: [{ ...node, address: "10.0.0.2" }] }) }),
      "has the endpoint of n2",
    ],
    [
      "the ID of a former partner",
      founder({ other: requestWith(other) }, removal.done()),
      "has the node ID of shop/n1",
    ],
    [
      "a third of the weight",
      founder({ shop: requestWith({ nodes: [{ ...node, weight: 2 }] }) }),
      "shop could halt the chain",
    ],
    [
      "a weight that it has lowered",
      founder({ shop: requestWith({ nodes: [{ ...node, weight: 2 }] }) }, created, {
        granted: { n1: { weight: 1 } },
      }),
      undefined,
    ],
    [
      "a role for an unknown node",
      founder({ shop: requestWith() }, created, { granted: { n7: { role: "free" } } }),
      "has no node n7",
    ],
    [
      "a node ID with a new name",
      founder(
        { shop: requestWith({ nodes: [{ ...node, name: "n9" }] }, 1) },
        founder({ shop: requestWith() }).done(),
      ),
      "shop/n9 has the node ID of shop/n1",
    ],
    [
      "the request of a removed agency",
      founder({ shop: requestWith() }, removal.done()),
      "was removed from the chain",
    ],
    [
      "a new request with a removed ID",
      founder({ shop: requestWith({}, 1) }, removal.done()),
      "was removed from the chain",
    ],
    [
      "a removed agency with new nodes",
      founder({ shop: requestWith({ nodes: [observer] }) }, removal.done()),
      undefined,
    ],
    ["the revert of an unfinished removal", founder({ shop: requestWith() }, removal.failed), undefined],
  ])("checks %s", (_, { errors }, message) => {
    expect(errors).toEqual(message ? [expect.stringContaining(message)] : []);
  });

  test("refuses two partners with one node ID", () => {
    const { errors } = founder({ shop: requestWith(), other: requestWith(other) });
    expect(errors).toContain("other/n1 has the node ID of shop/n1");
  });

  test("runs the membership step again while a node is waiting, and not afterwards", () => {
    const again = (state: readonly StoredResource[]) => founder({ shop: requestWith() }, state);
    const second = again(admitted.done("shop/n1"));
    expect([admitted, second, again(second.done())].map(({ record }) => record.revision)).toEqual([2, 3, 3]);
    expect(second.record.partnerNodes?.[node.id]).toMatchObject({ joined: 2, changed: 3 });
  });

  test("changes no node for a partner, and dials it from the nodes that it adds later", () => {
    expect(admitted.plan.services).toEqual(founder({}).plan.services);
    const added = founder({ shop: requestWith() }, joined, { nodes: { ...bank, n0: "e" } as typeof bank });
    expect(added.dials("n0")).toContain('"10.0.0.4:30300","10.0.0.6:30300"]');
  });

  test("opens only the P2P ports to a partner", () => {
    const [first] = firewallsOf(admitted.plan, { operator: [], clients: [] });
    const open = first?.services.filter(({ from }) => from.some(({ network }) => network === "10.0.0.6"));
    expect(open?.map(({ service }) => service)).toEqual(["n1 p2p"]);
  });

  test.each([
    ["has a partner", admitted.fisco, "node", joined, joined, "could fork the chain"],
    ["has lost its state", removal.fisco, "network", joined, [], "could fork the chain"],
    [
      "has not completed a removal",
      removal.fisco,
      "network",
      created,
      removal.failed,
      "could fork the chain",
    ],
    [
      "removed a partner after the backup",
      removal.fisco,
      "network",
      joined,
      removal.done(),
      "would undo that",
    ],
    [
      "removed a partner before the backup",
      removal.fisco,
      "network",
      removal.done(),
      removal.done(),
      undefined,
    ],
    ["never had a partner", removal.fisco, "network", created, created, undefined],
  ] as const)("restores a backup if it %s", (_, fisco, scope, saved, current, message) => {
    expect(restoreRefusal(fisco, scope, storedStatus(saved), storedStatus(current))).toEqual(
      message && expect.stringContaining(message),
    );
  });
});

describe("an agency", () => {
  const invited = agency(invitationWith());
  const joined = invited.done();
  const withNodes = (nodes: FiscoInput["agencies"][string]["nodes"]) => ({ agencies: { shop: { nodes } } });
  const freed = agency(invitationWith(), joined, withNodes({ n1: { server: "f", role: "free" }, n2: "e" }));
  test.each<[string, ReturnType<typeof agency>, string | undefined]>([
    ["its invitation", invited, undefined],
    ["an expired one", agency(invitationWith({}, -31)), "the file expired"],
    ["one for another key", agency(invitationWith(), [], {}, otherKey), "for another CA key"],
    [
      "one for another group",
      agency(invitationWith(), [], { groupId: "group1" }),
      "chain0/group0, not chain0/group1",
    ],
    [
      "one that needs a later version",
      agency(invitationWith({ genesis: offer.genesis.replace("3.2.0", "3.7.3") })),
      "3.7.3 or later",
    ],
    [
      "one from a founder that has upgraded",
      agency(invitationWith({ version: "3.16.4" })),
      "3.16.4 or later",
    ],
    [
      "one for another genesis block",
      agency(invitationWith({ genesis: `${offer.genesis}x=1\n` }, 1), joined),
      "for another chain",
    ],
    ["an older one", agency(invitationWith({}, -1), joined), "older than the one in use"],
    ["a newer one", agency(invitationWith({}, 1), joined), undefined],
    ["a return to pending", agency(undefined, joined), "already joined"],
    ["a move", agency(invitationWith(), joined, withNodes({ n1: "e" })), "n1 cannot move"],
    [
      "the deletion of a sealer",
      agency(invitationWith(), joined, withNodes({ n2: "e" })),
      "n1 cannot be deleted",
    ],
    [
      "the deletion of a free node",
      agency(invitationWith(), freed.done(), withNodes({ n2: "e" })),
      undefined,
    ],
  ])("checks %s", (_, { errors }, message) => {
    expect(errors).toEqual(message ? [expect.stringContaining(message)] : []);
  });

  test("refuses the invitation of another agency", () => {
    expect(agency(invitationWith(), [], { agencies: { mall: { nodes: { n1: "f" } } } }).errors).toEqual([
      "the invitation is for shop, not mall",
    ]);
  });

  test("has no service before its invitation, and never a chain CA or an admin key", () => {
    expect(agency(undefined).plan.services).toEqual([]);
    expect(Object.values(keySources(invited.fisco)).flatMap(Object.keys)).toEqual([
      "node/n1",
      "agency/shop",
      "tls/n1",
      "sdk/shop",
    ]);
  });

  test("dials the nodes that joined before each of its own", () => {
    expect(freed.dials("n1")).toBe('{"nodes":["10.0.0.1:30300"]}\n');
    expect(freed.dials("n2")).toBe('{"nodes":["10.0.0.1:30300","10.0.0.6:30300","10.0.0.9:30300"]}\n');
  });

  test("issues certificates under the founder's CA", () => {
    const keys = { random: {}, rsa: { "agency/shop": shopKey, "tls/n1": otherKey } };
    const bundle =
      planMaterial(invited.fisco)
        .find(({ name }) => name === "fisco/tls/n1/certificate")
        ?.generate(keys, testTime) ?? "";
    const leaf = new X509Certificate(bundle);
    const ca = new X509Certificate(offer.certificate);
    expect([leaf.checkIssued(ca), leaf.verify(ca.publicKey)]).toEqual([true, true]);
    expect(bundle).toBe(leaf.toString() + offer.certificate + offer.ca);
  });

  test("cannot become a founder", () => {
    const [finding] = compareFiscoGenesis(
      genesisRecordOf(admitted.fisco),
      desiredFiscoGenesis(invited.fisco),
    );
    expect(finding?.path).toBe("fisco.invitation");
  });
});

const partners = { shop: { request: "shop.json" } };
const joins = { invitation: "pending", agencies: { shop: { nodes: { n1: "u1" } } } };
const rotation = (phase: "trust" | "complete") => ({
  caRotation: { generation: 2, phase, date: "2026-03-01T00:00:00Z" },
});

test.each<[Partial<FiscoInput>, string | undefined]>([
  [{ partners }, undefined],
  [{ partners, version: "2.9.1" }, "partners"],
  [{ partners, version: "3.7.3" }, "partners"],
  [{ partners, genesis: { permissionControl: false } }, "genesis.permissionControl"],
  [{ partners, ...rotation("trust") }, "caRotation"],
  [{ partners, ...rotation("complete") }, undefined],
  [joins, undefined],
  [{ ...joins, version: "2.9.1" }, "invitation"],
  [{ invitation: "pending" }, "agencies"],
  [{ ...joins, partners }, "partners"],
  [{ ...joins, ...rotation("complete") }, "caRotation"],
  [{ ...joins, genesis: { maxTransactions: 5 } }, "genesis"],
  [{ ...joins, rotatedKeys: { n1: 2 } }, "rotatedKeys.n1"],
  [{ ...joins, rotatedKeys: { "sdk@shop": 2 } }, undefined],
])("the settings %j have an error at %s", (settings, key) => {
  const findings = runRules(
    fiscoStackRules,
    stackWith({ version: "3.16.4", ...settings }, { tier: "trial" }),
  ).filter(({ rule }) => rule !== "fisco-missing-fixes");
  expect(findings.map(({ path }) => path)).toEqual(key ? [`fisco.${key}`] : []);
});

test("an import names the nodes that its request no longer has", () => {
  const state = founder({ shop: requestWith({ nodes: [node, observer] }) }).done();
  expect(removedNodes(founder({ shop: requestWith({}, 1) }, state).fisco, storedStatus(state))).toEqual([
    "shop/n2",
  ]);
});
