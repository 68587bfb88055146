import { generateKeyPairSync } from "node:crypto";
import { type StackInput, type StackSettings, stackSchema } from "../../../../src/config/schema.js";
import { curveOf, nodeId } from "../../../../src/protocols/fisco/keys.js";
import { accountAddress } from "../../../../src/protocols/fisco/transactions.js";
import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import {
  desiredFiscoGenesis,
  type FiscoGenesisSettings,
  withNodeIds,
} from "../../../../src/topology/fisco/changes/genesis-record.js";
import {
  adminSource,
  type KeySources,
  keyFrom,
} from "../../../../src/topology/fisco/plan/certificates/issue.js";
import { certificateId, planKeys } from "../../../../src/topology/fisco/plan/certificates/planned.js";
import { fiscoMaterial, genesisFile, planMaterial } from "../../../../src/topology/fisco/plan/material.js";
import { claimPorts, planFisco } from "../../../../src/topology/fisco/plan/plan.js";
import type { FiscoContext, FiscoPlan } from "../../../../src/topology/fisco/plan/types.js";
import { onServers } from "../../../../src/topology/plan/placement/servers.js";
import { PortPlan } from "../../../../src/topology/plan/ports.js";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIExampleExampleExampleExampleExampleExampleE";

export type FiscoInput = NonNullable<StackInput["fisco"]>;

/** Returns oversized servers at 10.0.0.1 and up, with the given zones. */
export function serversOf(zones: Readonly<Record<string, string | undefined>>): StackInput["servers"] {
  return Object.fromEntries(
    Object.entries(zones).map(([name, zone], index) => [
      name,
      {
        address: `10.0.0.${index + 1}`,
        hostKey,
        cpus: 64,
        memory: "256GiB",
        disk: "8TiB",
        ...(zone === undefined ? {} : { zone }),
      },
    ]),
  );
}

/** WeFe's default chain: 2 nodes of one agency on one server, with WeFe's port numbers. */
export const wefeChain: FiscoInput = {
  version: "2.9.1",
  agencies: { union: { nodes: { node0: "u1", node1: { server: "u1", p2pPort: 30_301 } } } },
  console: { server: "u1", agency: "union" },
  acceptNoFaultTolerance: true,
};

/** A chain that tolerates one fault: 4 nodes of 2 agencies on 4 servers. */
export const fourNodes: FiscoInput = {
  version: "2.9.1",
  agencies: {
    union: { nodes: { node0: "u1", node1: "u2" } },
    bank: { nodes: { node2: "b1", node3: "b2" } },
  },
};

/** Returns stack settings with a chain and the servers that it references. */
export function settingsOf(fisco: FiscoInput, more: Partial<StackInput> = {}): StackSettings {
  const servers = Object.values(fisco.agencies).flatMap(({ nodes }) =>
    Object.values(nodes).map((node) =>
      typeof node === "string" ? node : (node as { server: string }).server,
    ),
  );
  const zones = Object.fromEntries([...new Set([...servers, "u1"])].sort().map((name) => [name, undefined]));
  return stackSchema.parse({ tier: "trial", servers: serversOf(zones), ...more, fisco });
}

/** Plans the chain of the given settings. */
export function planOf(settings: StackSettings, contracts: FiscoContext["contracts"] = []) {
  const { fisco, servers = {} } = settings;
  if (!fisco) throw new Error("the stack has no chain");
  const context: FiscoContext = {
    stack: "prod",
    tier: settings.tier,
    settings,
    fisco,
    ports: new PortPlan(),
    packages: {},
    contracts,
    share: (limits) => limits,
    placement: onServers(servers),
  };
  claimPorts(context);
  return planFisco(context);
}

// RSA key generation is slow, so all tests share two keys.
let rsa: readonly string[] | undefined;

function rsaKeys(): readonly string[] {
  rsa ??= [0, 1].map(() =>
    generateKeyPairSync("rsa", { modulusLength: 2048 })
      .privateKey.export({ type: "pkcs1", format: "pem" })
      .toString(),
  );
  return rsa;
}

/** Returns test key material for a plan: a digest of each ID, or one of two RSA keys. */
export function keySources(
  plan: Pick<FiscoPlan, "version" | "crypto" | "agencies" | "certificates">,
): KeySources {
  const { certificates } = plan;
  const [ca = "", other = ""] = rsaKeys();
  return {
    random: Object.fromEntries(
      planKeys(plan)
        .filter(({ key }) => key !== "rsa-2048")
        .map(({ id }) => [id, sha256(`test ${id}`)]),
    ),
    rsa: Object.fromEntries(
      certificates
        .filter(({ key }) => key === "rsa-2048")
        .map(({ id, use }) => [id, use === "authority" ? ca : other]),
    ),
  };
}

/** Start of validity and genesis time in tests. */
export const testTime = new Date("2026-03-01T00:00:00Z");

/** Returns all test sources of a plan's material. */
export function sourcesOf(plan: FiscoPlan): FiscoSources {
  return { keys: keySources(plan), notBefore: testTime, timestampMs: testTime.getTime() };
}

/** The inputs for generating keys and certificates. */
export interface FiscoSources {
  readonly keys: KeySources;
  readonly notBefore: Date;
  readonly timestampMs: number;
}

/** Returns the genesis record of a new chain, as the component does. */
export function genesisRecordOf(plan: FiscoPlan, keys = keySources(plan)): FiscoGenesisSettings {
  const ids = plan.nodes.map(({ name }) => [
    name,
    nodeId(keyFrom(keys, certificateId.node(name), curveOf(plan))),
  ]);
  const admin = accountAddress(
    keyFrom({ random: { admin: adminSource(plan, keys) } }, "admin", curveOf(plan)),
  );
  return withNodeIds({ ...desiredFiscoGenesis(plan), admin }, Object.fromEntries(ids));
}

/** Generates the material of a new chain by name, as the component does. */
export function generateFiscoMaterial(
  plan: FiscoPlan,
  { keys, notBefore, timestampMs }: FiscoSources,
): ReadonlyMap<string, string> {
  return new Map([
    ...planMaterial(plan).map(({ name, generate }) => [name, generate(keys, notBefore)] as const),
    [fiscoMaterial.genesis, genesisFile(genesisRecordOf(plan, keys), timestampMs)],
  ]);
}
