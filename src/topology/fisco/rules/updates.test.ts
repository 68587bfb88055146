import { expect, test } from "vitest";
import { type StoredResource, storedAction, storedStatus } from "../../../../test/support/state/stored.js";
import {
  type FiscoInput,
  fourNodes,
  genesisRecordOf,
  settingsOf,
} from "../../../../test/support/topology/fisco/chain.js";
import { planNetwork } from "../../plan/plan.js";
import { updateRefusals } from "../../rules/updates.js";
import { hasCommittee } from "../changes/committee.js";
import { unsupportedChanges } from "../changes/refusals.js";

type Input = Partial<FiscoInput>;

function planned(input: Input) {
  const settings = settingsOf({ ...fourNodes, ...input });
  const plan = planNetwork(settings, { stack: "prod" });
  return { settings, plan, fisco: plan.networks.fisco ?? expect.unreachable() };
}

function refusals(input: Input, state: readonly StoredResource[], tier: "trial" | "economy" = "economy") {
  const { settings, plan, fisco } = planned(input);
  const status = storedStatus(state);
  // These errors would also block the other commands.
  expect(
    unsupportedChanges({ ...plan, tier }, fisco, status).filter(({ severity }) => severity === "error"),
  ).toEqual([]);
  return updateRefusals({
    settings: { ...settings, servers: settings.servers ?? {}, tier },
    written: {},
    plan,
    status,
  }).filter(({ rule }) => rule.startsWith("fisco-"));
}

const created = (input: Input, more: object = {}) => [
  storedAction("fisco:GenesisRecord", {
    genesisSettings: { ...genesisRecordOf(planned(input).fisco), ...more },
  }),
];

test.each([
  { from: undefined, to: "3.2.0", refused: true },
  { from: undefined, to: "3.2.7", refused: true },
  { from: undefined, to: "3.7.3", refused: true },
  { from: undefined, to: "3.16.4", refused: true },
  { from: undefined, to: "3.16.3", refused: false },
  { from: undefined, to: "2.9.1", refused: false },
  { from: "3.16.3", to: "3.16.4", refused: true },
  { from: "3.7.3", to: "3.16.4", refused: true },
  { from: "3.7.3", to: "3.7.3", refused: false },
  { from: "3.2.7", to: "3.7.3", refused: false },
  { from: "3.16.4", to: "3.16.4", refused: false },
  { from: "3.16.4", to: "3.17.0", refused: false },
  { from: "3.2.0", to: "3.2.6", refused: false },
])("outside the trial tier, a change from $from to $to is refused: $refused", ({ from, to, refused }) => {
  const state = from ? created({ version: from }) : [];
  expect(refusals({ version: to }, state).map(({ remedy }) => remedy)).toEqual(
    refused ? ['use "3.17.1"'] : [],
  );
  expect(refusals({ version: to }, state, "trial")).toEqual([]);
  if (refused) expect(refusals({ version: "3.17.1" }, state)).toEqual([]);
});

test.each(["2.9.1", "3.17.1"])(
  "outside the trial tier, only a running %s chain may lack permission control",
  (version) => {
    const open = { version, genesis: { permissionControl: false } };
    expect(refusals(open, [])).toMatchObject([{ rule: "fisco-open-chain", remedy: "remove the setting" }]);
    expect([refusals({ version }, []), refusals(open, [], "trial"), refusals(open, created(open))]).toEqual([
      [],
      [],
      [],
    ]);
  },
);

const withoutAdmin = created({}, { admin: undefined });
const states = {
  "no chain": [],
  "a chain whose first update failed": created({}),
  "a chain without an admin account": withoutAdmin,
  "a chain with the committee": [...withoutAdmin, storedAction("fisco:Committee", { admin: "0xab" })],
};

test.each([
  { state: "no chain", stated: undefined, committee: true },
  { state: "no chain", stated: false, committee: false },
  { state: "a chain whose first update failed", stated: undefined, committee: true },
  {
    state: "a chain without an admin account",
    stated: undefined,
    committee: false,
    remedy: "permissionControl: true",
  },
  { state: "a chain without an admin account", stated: true, committee: true },
  { state: "a chain without an admin account", stated: false, committee: false },
  { state: "a chain with the committee", stated: undefined, committee: true },
  { state: "a chain with the committee", stated: true, committee: true },
  { state: "a chain with the committee", stated: false, committee: true, remedy: "set it to true" },
] as const)("in 2.9, $state with permissionControl $stated gets the committee: $committee", (one) => {
  const input = { genesis: { permissionControl: one.stated } };
  expect(hasCommittee(planned(input).fisco, storedStatus(states[one.state]))).toBe(one.committee);
  expect(refusals(input, states[one.state], "trial").map(({ remedy }) => remedy)).toEqual(
    "remedy" in one ? [expect.stringContaining(one.remedy)] : [],
  );
});

const limit = "flow_control.conn_outgoing_bw_limit_10.0.1.7";

test.each([
  ["3.16.3", "txpool.limit consensus.min_seal_time", undefined],
  ["3.16.3", "txpool.limt", "write txpool.limit, or remove the key"],
  ["3.16.3", "rpc.colour", "remove the key"],
  ["3.2.7", "executor.enable_dag", "remove the key"],
  ["3.16.3", "p2p.connection_warning", "remove the key"],
  ["3.16.3", "p2p.max_sessions_per_ip", "remove the key"],
  ["3.17.1", "p2p.max_sessions_per_ip", undefined],
  ["3.18.0", "p2p.new_key", undefined],
  ["3.16.3", limit, "add flow_control.enable: true to the same nodeConfig, or remove the key"],
  ["3.16.3", `${limit} flow_control.enable`, undefined],
  ["3.2.7", limit, undefined],
])("on %s, the nodeConfig keys %s have the remedy: %s", (version, keys, remedy) => {
  const nodeConfig = Object.fromEntries(keys.split(" ").map((key) => [key, 1]));
  const agencies = { ...fourNodes.agencies, more: { nodes: { node9: { server: "u1", nodeConfig } } } };
  for (const input of [{ nodeConfig }, { agencies }])
    expect(refusals({ version, ...input }, [], "trial").map((one) => one.remedy)).toEqual(
      remedy ? [remedy] : [],
    );
});

test.each([
  ["%Severity% | %Message% ", ["remove those spaces"]],
  ["%Severity% | %Message%", []],
])("the nodeConfig value %j has the remedies %j", (format, remedies) => {
  const found = refusals({ version: "3.16.3", nodeConfig: { "log.format": format } }, [], "trial");
  expect(found.map((one) => one.remedy)).toEqual(remedies);
});
