/** Reads the status of a FISCO BCOS chain from a state. */

import { z } from "zod";
import type { ChainIdentity, Standing } from "../../protocols/fisco/transactions.js";
import type { CertificateSummary } from "../../protocols/formats/certificate-summary.js";
import type { StoredMember } from "../../state/quorums.js";
import { readActions, readRecords } from "../../state/read.js";
import { damaged } from "../../state/records.js";
import type { State } from "../../state/resources.js";
import { nameIn, ofType } from "../../state/resources.js";
import type { Status } from "../../state/status.js";
import type { FiscoGenesisSettings } from "./changes/genesis-record.js";
import type { DesiredMember } from "./changes/membership.js";
import type { FiscoPlan, Invitation, PartnerNode } from "./plan/types.js";

/** The nodes that a chain has ever had. Each update stores this record in the state before it changes a node. */
export interface ChainRecord {
  /** Increases with every change of the record, so that reverting a failed update also reconciles the membership. */
  readonly revision: number;
  readonly version: string;
  readonly nodes: Readonly<Record<string, RecordedNode>>;
  /** The nodes that partners have ever had, by ID. */
  readonly partnerNodes?: Readonly<Record<string, RecordedPartnerNode>>;
  /** The requests or the invitation in use, by agency. */
  readonly files?: Readonly<Record<string, RecordedFile>>;
}

export type RecordedPartnerNode = Omit<PartnerNode, "id"> &
  Pick<RecordedNode, "joined" | "changed" | "removed">;

/** A file of another owner in the {@link ChainRecord}. */
export interface RecordedFile {
  readonly fingerprint: string;
  readonly created: string;
  /** What a later file must keep: the CA key of a request, or the chain of an invitation. */
  readonly identity: string;
}

/** A node in the {@link ChainRecord}. */
export interface RecordedNode extends Standing {
  readonly agency: string;
  readonly server: string;
  /** The revision in which it was added or last changed servers. */
  readonly joined: number;
  /** The last revision that changed its role, weight, keys, server or disk. 0 for the nodes of a chain without a record. */
  readonly changed: number;
  /** The directory of its ledger, if it has its own. */
  readonly directory?: string;
  /** The generation of its keys, if they were rotated. */
  readonly keys?: number;
  /** Set if it is no longer in the stack file. */
  readonly removed?: true;
}

/** A certificate that a chain has, or had. */
export interface RecordedCertificate extends CertificateSummary {
  /** When an update replaced or removed it, ISO 8601. */
  readonly date?: string;
}

/** The public values that `org export` reads from the outputs of the chain's component. */
export interface ExchangedOutputs {
  readonly csr?: string;
  readonly nodeIds?: Readonly<Record<string, string>>;
  /** By partner, each with the fingerprint of the request that it answers. */
  readonly invitations?: Readonly<
    Record<string, { readonly request: string; readonly invitation: Invitation }>
  >;
}

/** What the actions that change a running chain share. */
interface ChainActionSpec {
  readonly chain: ChainIdentity;
  readonly quorum: Readonly<Record<"name" | "kind" | "stack" | "network", string>> & {
    readonly members: readonly StoredMember[];
    readonly deadlineSeconds: number;
  };
  readonly nodes: readonly DesiredMember[];
}

export interface CompletedMembership extends ChainActionSpec, Pick<FiscoPlan, "caRotation" | "rotatedKeys"> {
  readonly revision: number;
}

/** A key from which a node's ID or an agency's CA is derived. */
interface StoredKey {
  readonly resource: string;
  /** An SM2 key has the same kind of source as a secp256k1 key. */
  readonly key: "secp256k1" | "rsa-2048";
  /** The source of an elliptic curve key. Secret; only the program has it. */
  readonly hex: string;
}

export const membershipName = "fisco-membership";

/** Exists once the membership action has completed, and depends on it. Without this record, its loss would go unnoticed. */
export const membershipRecord = {
  name: "membership",
  schema: z.strictObject({ completed: z.literal(true) }),
};

const count = z.int().min(0);
const standing = z.object({ role: z.string(), joined: count, changed: count });
const chainRecord = z.strictObject({
  revision: count,
  version: z.string(),
  nodes: z.record(z.string(), standing.extend({ agency: z.string(), server: z.string() })),
  partnerNodes: z.record(z.string(), standing).optional(),
  files: z.record(z.string(), z.object({ fingerprint: z.string(), identity: z.string() })).optional(),
});
const membership = z.strictObject({
  revision: count,
  chain: z.object({ version: z.string() }),
  quorum: z.object({}).optional(),
  nodes: z.array(z.object({ name: z.string(), id: z.string() })).optional(),
  changed: z.record(z.string(), count).optional(),
  caRotation: z.object({ generation: count, phase: z.string() }).optional(),
  rotatedKeys: z.record(z.string(), count).optional(),
});

export type DeployedChain = ReturnType<typeof readDeployedChain>;

/** @throws StatusError if a record is invalid or missing */
export const deployedChain = (status: Status): DeployedChain => status.part(readDeployedChain);

function readDeployedChain(state: State) {
  type Genesis = { readonly genesisSettings: FiscoGenesisSettings };
  type SystemConfig = ChainActionSpec & { readonly values: Readonly<Record<string, string>> };
  const [bootstrap] = readActions<Genesis>(
    state,
    "fisco:GenesisRecord",
    z.object({ genesisSettings: z.object({}) }),
  );
  const [stored] = readActions<ChainRecord>(state, "fisco:ChainRecord", chainRecord);
  const [completed] = readActions<CompletedMembership>(state, "fisco:ConsensusMembership", membership);
  const [systemConfig] = readActions<SystemConfig>(
    state,
    "fisco:SystemConfig",
    z.object({ values: z.object({}) }),
  );
  const [committee] = readActions<ChainActionSpec & { readonly admin: string }>(
    state,
    "fisco:Committee",
    z.object({ admin: z.string() }),
  );
  if (!completed && (systemConfig || readRecords(state, membershipRecord).size > 0))
    throw damaged(membershipName, "missing");
  const genesis = bootstrap?.spec.genesisSettings;
  const keys = readKeys(state);
  const outputs = ofType(state, "consortium:fisco:Chain")[0]?.outputs ?? {};
  return {
    genesis,
    /** If the first update failed before it was stored, the chain has the nodes of its genesis block. */
    record: stored?.spec ?? (genesis && recordAtGenesis(genesis)),
    hasRecord: stored !== undefined,
    /** The last update that completed all membership changes. Its phase of a CA rotation has reached every node. */
    completed: completed?.spec,
    /** The names of the partners' nodes that it could not give their roles. */
    waitingNodes: completed?.result.waiting ?? [],
    /** The generation of each rotated key, by holder. Unless an update has completed, any stored key may be in use. */
    appliedKeys: completed ? (completed.spec.rotatedKeys ?? {}) : storedGenerations(keys),
    systemConfig,
    /** 2.9: set once the admin account has become the committee. */
    committee,
    keys,
    certificates: (outputs.certificates ?? []) as readonly RecordedCertificate[],
    exchanged: (outputs.exchanged ?? {}) as ExchangedOutputs,
  };
}

function recordAtGenesis({ version, nodes }: FiscoGenesisSettings): ChainRecord {
  const recorded = Object.entries(nodes).map(([name, { agency, server, weight = 1 }]) => [
    name,
    { agency, server, joined: 0, changed: 0, role: weight > 0 ? "sealer" : "free", weight },
  ]);
  return { revision: 0, version, nodes: Object.fromEntries(recorded) };
}

const keyTypes: Readonly<Record<string, StoredKey["key"]>> = {
  "random:index/randomBytes:RandomBytes": "secp256k1",
  "tls:index/privateKey:PrivateKey": "rsa-2048",
};

function readKeys(state: State): StoredKey[] {
  return state.flatMap(({ urn, type, outputs, delete: isReplaced }) => {
    const key = keyTypes[type];
    const resource = nameIn(urn);
    return key && !isReplaced && resource.startsWith("fisco-keys-")
      ? { resource, key, hex: String(outputs?.hex) }
      : [];
  });
}

function storedGenerations(keys: readonly StoredKey[]): Readonly<Record<string, number>> {
  const generations: Record<string, number> = {};
  for (const { resource } of keys) {
    const [, kind, name, generation] = /^fisco-keys-(?:\d+-)?(node|sdk)-(.+)@(\d+)$/.exec(resource) ?? [];
    const holder = kind === "sdk" ? `sdk@${name}` : name;
    if (holder) generations[holder] = Math.max(generations[holder] ?? 1, Number(generation));
  }
  return generations;
}
