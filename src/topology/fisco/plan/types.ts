import type { CaRotation } from "../../../config/ca-rotation.js";
/** A FISCO BCOS chain as plain data, known before any server is contacted or any key is generated. */
import type { FiscoSettings } from "../../../config/fisco/schema.js";
import type { Sealed } from "../../../protocols/exchange.js";
import type { CertificateUse, SubjectName } from "../../../protocols/fisco/certificate.js";
import type { FaultTolerance } from "../../../protocols/fisco/fault-tolerance.js";
import type { Curve } from "../../../protocols/fisco/keys.js";
import type { Standing } from "../../../protocols/fisco/transactions.js";
import type { StackContext } from "../../plan/context.js";

/** Input of the FISCO BCOS planner. */
export interface FiscoContext extends StackContext {
  readonly fisco: FiscoSettings;
}

/** One node of the chain. */
export interface FiscoNode extends Standing {
  /** Also the name of its service. */
  readonly name: string;
  readonly agency: string;
  readonly server: string;
  /** Address at which the other nodes dial it. */
  readonly address: string;
  /** Address that its P2P and SDK ports bind to. Absent if that is `address`. */
  readonly listenAddress?: string;
  readonly p2pPort: number;
  /** TLS port for SDKs. In 3.x, this is the RPC port. */
  readonly channelPort: number;
  /** Address to connect to for JSON-RPC. In 2.9, only its own server can reach it. */
  readonly rpcAddress: string;
  readonly rpcPort: number;
  /** Names of the nodes that it dials. For each pair of nodes, exactly one dials the other. */
  readonly dials: readonly string[];
  /** `maxFileMiB` is the size at which a log file is rotated. */
  readonly log: { readonly level: string; readonly maxFileMiB: number };
  /** 3.x: overrides of `config.ini`, by `SECTION.KEY`. */
  readonly config?: Readonly<Record<string, string | number | boolean>>;
  /** The directory below which its ledger is stored. Default: Docker's data-root. */
  readonly dataDirectory?: string;
  /** How it gets its ledger when it moves to another server or disk. */
  readonly onMove: "copy" | "resync";
}

/** The P2P endpoint of a node. */
export type NodeEndpoint = Pick<FiscoNode, "name" | "agency" | "address" | "p2pPort">;

/** A node of another owner. Its name is `AGENCY/NODE`. */
export interface PartnerNode extends NodeEndpoint, Standing {
  readonly id: string;
}

/** An agency of another owner, which the stack admits to its chain. */
export interface FiscoPartner {
  readonly name: string;
  readonly request: Sealed<JoinRequest>;
  /** With the roles and weights that the founder grants. */
  readonly nodes: readonly PartnerNode[];
}

/** An agency's request to join a chain, or to change its nodes. */
export interface JoinRequest {
  readonly agency: string;
  readonly chainId: string;
  readonly groupId: string;
  /** For the agency's CA, in PEM. */
  readonly csr: string;
  readonly nodes: readonly Omit<PartnerNode, "agency">[];
}

/** The founder's response to a {@link JoinRequest}. */
export interface Invitation {
  readonly agency: string;
  /** The agencies of the founder's stack. */
  readonly founder: readonly string[];
  /** The certificates of the chain's CA and of the agency's CA, in PEM. */
  readonly ca: string;
  readonly certificate: string;
  /** The text of `config.genesis`. */
  readonly genesis: string;
  /** The founder's `fisco.version`. The chain's `compatibility_version` may have been raised that far since block 0. */
  readonly version?: string | undefined;
  /** All nodes, in the order in which they joined. Each dials those before it. */
  readonly nodes: readonly NodeEndpoint[];
}

/** Connection settings for an agency's applications. */
export interface FiscoSdk {
  readonly agency: string;
  /** `address:port` of the nodes' SDK ports. */
  readonly peers: readonly string[];
  /** Names of the generated contents of `ca.crt`, `sdk.crt` and `sdk.key`. */
  readonly material: { readonly ca: string; readonly certificate: string; readonly key: string };
  /** SM: the same for `sm_ensdk.crt` and `sm_ensdk.key`. */
  readonly encryption?: { readonly certificate: string; readonly key: string };
}

/** A certificate to be issued, with its issuer. CAs precede the certificates that they sign. */
export interface PlannedFiscoCertificate {
  /** Unique in the chain, e.g. `chain`, `agency/union`, `node/node0`. Its key has the same id. */
  readonly id: string;
  readonly subject: SubjectName;
  readonly use: CertificateUse;
  readonly key: Curve | "rsa-2048";
  /** Id of the certificate whose key signs it. Its own id when it is self-signed. */
  readonly issuer: string;
}

/** The genesis block's settings other than the node IDs. Immutable. */
export interface GenesisSettings {
  readonly maxTransactions: number;
  readonly gasLimit: number;
  readonly timeoutMs: number;
  /** 3.x: whether only the admin account may change the membership and system settings. */
  readonly permissionControl?: boolean;
}

export interface FiscoPlan {
  /** Version of the nodes. In 2.9, it is also `supported_version`, and immutable. */
  readonly version: string;
  /** Set if the chain uses SM2, SM3 and SM TLS. Immutable. */
  readonly crypto?: "sm" | undefined;
  /** The chain and group IDs are integers in 2.9 and names in 3.x. */
  readonly chainId: number | string;
  readonly groupId: number | string;
  readonly agencies: readonly { readonly name: string; readonly nodes: readonly string[] }[];
  /** Sorted by name. */
  readonly nodes: readonly FiscoNode[];
  /** 3.x: the agencies of other owners, if the stack is the founder and has any. */
  readonly partners?: readonly FiscoPartner[];
  /** 3.x: set if the stack joins another owner's chain. While it is pending, the stack has keys but no services. */
  readonly invitation?: "pending" | Sealed<Invitation>;
  /** Includes the partners' sealers. A stack that joins a chain knows only its own. */
  readonly tolerance: FaultTolerance;
  readonly genesis: GenesisSettings;
  /** 2.9: `genesis.permissionControl`, if the stack file states it. `hasCommittee` gives the effective value. */
  readonly committee?: boolean;
  /** The system settings that the stack manages, including `compatibility_version`, by their keys on the chain. */
  readonly systemConfig?: Readonly<Record<string, string>>;
  readonly sdkCertificate: "rsa" | "ec";
  readonly certificates: readonly PlannedFiscoCertificate[];
  readonly validityDays: number;
  /** 3.x: the latest rotation of the CAs. */
  readonly caRotation?: CaRotation;
  /** 3.x: the generation of each rotated key, by node name or `sdk@AGENCY`. */
  readonly rotatedKeys?: Readonly<Record<string, number>>;
  readonly sdks: readonly FiscoSdk[];
  /** Name of the console's service, if there is one. */
  readonly console?: string;
}

declare module "../../plan/model/plan.js" {
  interface Networks {
    readonly fisco?: FiscoPlan;
  }
}
