import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { beforeAll, describe, expect, test } from "vitest";
import { topologyOf } from "../../components/networks.js";
import { throwOnErrors } from "../../src/config/load.js";
import { Mode } from "../../src/program/mode.js";
import { deploy } from "../../src/program/update.js";
import { chainKey, keyPem } from "../../src/protocols/fisco/keys.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { plainUpdate } from "../../src/topology/changes/update-conditions.js";
import { fiscoNetworkType } from "../../src/topology/fisco/network-type.js";
import { deployedChain } from "../../src/topology/fisco/state.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { fullDriftReport } from "../canary/full-drift.js";
import type { StoredResource } from "../support/state/stored.js";
import { storedStatus } from "../support/state/stored.js";
import { type FiscoInput, serversOf, settingsOf } from "../support/topology/fisco/chain.js";
import { maskSecrets, mockOutputs, type Registration, revealed, underMocks } from "./program.js";
import { testRsaKey } from "./rsa-key.js";

/** The mocks give all RSA keys one value, so the CAs get another. */
const caKey = generateKeyPairSync("rsa", { modulusLength: 2048 })
  .privateKey.export({ type: "pkcs1", format: "pem" })
  .toString();
const cas = ["chain", "agency-bank", "agency-shop"].map((id) => [
  `fisco-keys-${id}`,
  { privateKeyPem: caKey },
]);

const servers = serversOf(Object.fromEntries([..."abcdef"].map((name) => [name, name])));
const bank = { nodes: { n1: "a", n2: "b", n3: "c", n4: "d" } };

/** Runs the components of a 3.x chain with `data: keep`, on the state that an earlier run left. */
async function update(
  agencies: FiscoInput["agencies"],
  previous: readonly StoredResource[] = [],
  chain: Partial<FiscoInput> = {},
) {
  const plan = planNetwork(settingsOf({ version: "3.7.3", agencies, ...chain }, { servers, data: "keep" }), {
    stack: "prod",
  });
  const image = {
    ...({ kind: "reference", name: "fisco-bcos-air" } as const),
    reference: `registry.example.com/fiscobcos@sha256:${"ab".repeat(32)}`,
    servers: plan.services.map(({ server }) => server),
  };
  // The genesis step ignores changes of its inputs.
  const genesis = previous
    .filter(({ name }) => name === "fisco-genesis")
    .map((one) => [one.name, one.outputs]);
  const old = Object.fromEntries([...cas, ...genesis]);
  const reconciled = fiscoNetworkType.history?.checkUpdate(plan, storedStatus(previous), new Date());
  throwOnErrors("prod", reconciled?.findings ?? []);
  let outputs: unknown;
  const all = await underMocks(
    "prod",
    async () => {
      const record = { digest: "", identities: [], imageIds: {} };
      const created = deploy(
        {
          settings: {},
          written: {},
          sources: {},
          previous: storedStatus(previous),
          mode: new Mode(),
          conditions: plainUpdate(new Date(), () => false),
          record,
          plan: reconciled?.plan ?? plan,
          images: [image],
          secrets: new Map(),
        },
        await topologyOf(plan),
      );
      outputs = await pulumi.runtime.serializeProperties("outputs", created);
    },
    old,
  );
  const state = all.map(({ type, name, inputs }) => ({
    urn: `${type}::${name}`,
    type,
    name,
    outputs: { ...mockOutputs(type, name, Object(revealed(inputs))), ...old[name] },
  }));
  const ofType = (type: string) => all.filter((one) => one.type.endsWith(`:${type}`));
  return { all, state, outputs, containers: ofType("Container"), volumes: ofType("Volume") };
}

const names = (resources: readonly Registration[]) => resources.map(({ name }) => name);
const inputsOf = (resources: readonly Registration[]) => resources.map(({ name, inputs }) => [name, inputs]);
const fileOf = ({ inputs }: Registration, path: string) =>
  (revealed(inputs.uploads) as { file: string; content: string }[]).find(({ file }) => file === path)
    ?.content;

let created: Awaited<ReturnType<typeof update>>;
let added: typeof created;
const withShop = { bank, shop: { nodes: { n0: "e" } } };
beforeAll(async () => {
  created = await update({ bank });
  added = await update(withShop, created.state);
}, 180_000);

test("a new agency and sealer change no other container, and get the original genesis file", () => {
  expect(names(added.containers)).toEqual(["prod-n0", "prod-n1", "prod-n2", "prod-n3", "prod-n4"]);
  expect(inputsOf(added.containers.slice(1))).toEqual(inputsOf(created.containers));
  const files = new Set(added.containers.map((one) => fileOf(one, "/data/config.genesis")));
  expect([...files].map((file) => file?.match(/^node\.\d/gm)?.length)).toEqual([4]);
});

test("the keys of a removed agency and node stay protected, and the node stays free, also in later updates", async () => {
  const removed = await update({ bank }, added.state);
  const later = await update({ bank }, removed.state);
  const id = added.containers[0] && fileOf(added.containers[0], "/data/conf/node.nodeid");
  for (const { all, state, containers } of [removed, later]) {
    expect(inputsOf(containers)).toEqual(inputsOf(created.containers));
    expect(
      all.filter(({ name }) => /n0|shop/.test(name)).map(({ name, protect }) => [name, protect]),
    ).toEqual([
      ["fisco-keys-node-n0", true],
      ["fisco-keys-agency-shop", true],
    ]);
    expect(deployedChain(storedStatus(state)).completed?.nodes.at(-1)).toEqual({
      name: "n0",
      id,
      role: "free",
      weight: 0,
    });
  }
  expect(inputsOf(later.all)).toEqual(inputsOf(removed.all));
}, 180_000);

test.each([
  { to: "server", n2: "f" },
  { to: "disk", n2: { server: "b", dataDirectory: "/mnt/disk2" } },
])(
  "the volumes of a node are unprotected only in the update that moves it to another $to",
  async ({ n2 }) => {
    const agencies = { bank: { nodes: { ...bank.nodes, n2 } } };
    const moved = await update(agencies, created.state);
    const later = await update(agencies, moved.state);
    const unprotected = [created, moved, later].map(({ volumes }) =>
      names(volumes.filter(({ protect }) => !protect)),
    );
    expect(unprotected).toEqual([[], ["prod-n2-data", "prod-n2-log"], []]);
    expect(names(moved.volumes.filter(({ retainOnDelete }) => retainOnDelete))).toEqual(
      names(created.volumes),
    );
    expect(inputsOf(later.containers)).toEqual(inputsOf(moved.containers));
  },
  180_000,
);

describe("the private keys", () => {
  /** Returns a part of each form in which a key could appear. */
  const rsaForms = (pem: string) =>
    (["pkcs1", "pkcs8"] as const).map(
      (type) => createPrivateKey(pem).export({ type, format: "pem" }).toString().split("\n")[10],
    );
  const ecForms = (id: string) => {
    const hex = sha256(`BYTES of fisco-keys-${id}`);
    return [hex, keyPem(chainKey(Buffer.from(hex, "hex"), "secp256k1")).split("\n")[1]];
  };
  const forms = {
    ca: rsaForms(caKey),
    tls: rsaForms(testRsaKey()),
    admin: ecForms("admin"),
    n1: ecForms("node-n1"),
  };
  const found = (value: unknown) =>
    Object.entries(forms).flatMap(([key, parts]) =>
      parts.some((part = "") => JSON.stringify(value).includes(part)) ? key : [],
    );

  test("of the CAs reach no resource, the admin's only the local membership step, and a node's only its container", () => {
    const holders = (key: string) => names(added.all.filter(({ inputs }) => found(inputs).includes(key)));
    expect(holders("ca")).toEqual([]);
    expect(holders("admin")).toEqual(["fisco-membership"]);
    expect(holders("n1")).toEqual(["prod-n1"]);
    expect(holders("tls")).toEqual(names(added.containers));
  });

  test("are marked as secret in every input, and are in no step's spec or command line", () => {
    for (const { name, type, inputs } of added.all) {
      const { stdin: _, secrets: _secrets, ...visible } = inputs;
      expect([name, found(maskSecrets(inputs))]).toEqual([name, []]);
      if (/^(command|consortium):/.test(type)) expect([name, found(visible)]).toEqual([name, []]);
    }
  });

  test("of the SDKs and the admin are secret outputs, and no other key is an output", () => {
    expect(found(added.outputs)).toEqual(["tls", "admin"]);
    expect(found(maskSecrets(added.outputs))).toEqual([]);
  });

  test("are not in a drift report in which every setting differs", () => {
    const report = fullDriftReport("prod", added.all);
    expect(report).toContain("/data/conf/node.pem");
    expect(found(report)).toEqual([]);
  });
});

describe("an SM chain", () => {
  const sm = { version: "3.16.4", crypto: "sm" } as const;
  const keysOf = ({ all }: Awaited<ReturnType<typeof update>>) =>
    names(all.filter(({ type }) => /:(RandomBytes|PrivateKey)$/.test(type))).filter((name) =>
      name.startsWith("fisco-keys-"),
    );
  let first: Awaited<ReturnType<typeof update>>;
  beforeAll(async () => {
    first = await update({ bank }, [], sm);
  }, 180_000);

  test("has upstream's files", () => {
    const uploads = revealed(first.containers[0]?.inputs.uploads) as { file: string }[];
    expect(
      uploads
        .map(({ file }) => file)
        .filter((file) => /\.(crt|key|pem)$/.test(file))
        .sort(),
    ).toEqual(
      ["node.pem", "sm_ca.crt", "sm_enssl.crt", "sm_enssl.key", "sm_ssl.crt", "sm_ssl.key"].map(
        (name) => `/data/conf/${name}`,
      ),
    );
  });

  test("keeps only its node IDs and its admin account through a CA rotation", async () => {
    let last = first;
    for (const phase of ["trust", "reissue", "complete"] as const)
      last = await update({ bank }, last.state, {
        ...sm,
        caRotation: { generation: 2, phase, date: "2026-03-02T00:00:00Z" },
      });
    expect(keysOf(last).filter((name) => keysOf(first).includes(name))).toEqual(
      ["admin", "node-n1", "node-n2", "node-n3", "node-n4"].map((id) => `fisco-keys-${id}`),
    );
    expect(keysOf(last)).toHaveLength(keysOf(first).length);
  }, 180_000);

  test("cannot change to ECDSA", async () => {
    await expect(update({ bank }, first.state, { version: sm.version })).rejects.toThrow("revert to: sm");
  });
});
