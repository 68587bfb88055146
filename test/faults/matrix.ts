/** The matrix of docs/reference/tested.md. */
import { isStub, type RecordedResult } from "./result.js";

/** A fixed text, or the evidence outside CI: scenarios, and `manual` for a run by hand on real programs. */
type Cell = "CI" | "full" | "stub" | "n/a" | readonly string[];

const columns = ["Raft", "Kafka", "BFT", "Kubernetes", "FISCO BCOS 3.x", "FISCO BCOS 2.9", "WeFe 3.8"];

const features: Readonly<Record<string, readonly Cell[]>> = {
  Deploy: ["CI", "CI", ["bft-changed"], "CI", ["fisco-rotated", "fisco-sm"], ["manual"], "stub"],
  "Rolling update": [
    "CI",
    "full",
    ["bft-changed"],
    ["kubernetes-upgraded"],
    ["fisco-upgraded", "fisco-rotated"],
    ["manual"],
    "stub",
  ],
  "Add a node": [
    ["raft-changed"],
    "full",
    ["bft-changed"],
    ["manual"],
    ["fisco-rotated", "fisco-sm"],
    ["manual"],
    ["wefe-changed"],
  ],
  "Upgrade the nodes' version": [
    ["fabric-upgraded"],
    [],
    [],
    ["kubernetes-fabric-upgraded"],
    ["fisco-upgraded"],
    "n/a",
    [],
  ],
  "Migrate from this consensus": [["fabric-upgraded"], ["kafka-migrated"], "n/a", "n/a", "n/a", "n/a", "n/a"],
  "Chaincode from source": ["CI", [], [], ["kubernetes-upgraded"], "n/a", "n/a", "n/a"],
  Hibernate: [["manual"], ["manual"], [], ["manual"], ["manual"], "stub", "stub"],
  Patch: [["patched", "patch-pruned"], [], [], "n/a", [], [], []],
  "Rebuild a node": ["CI", ["broker-disks-lost"], "n/a", ["manual"], ["manual"], "stub", "n/a"],
  "Replace a lost server": ["CI", ["manual"], [], [], ["fisco-server-lost"], [], []],
  "`recover quorum`": [["raft-quorum-lost"], "n/a", "n/a", ["kubernetes-quorum-lost"], "n/a", "n/a", "n/a"],
  "Back up and restore": [
    "CI",
    ["kafka-backup"],
    ["fabric-upgraded"],
    ["kubernetes-backup"],
    ["manual", "fisco-backup", "fisco-sm-backup"],
    ["manual"],
    ["wefe-backup"],
  ],
  "Renew with `maintain`": [["compressed-year", "renewal-disturbed"], [], [], "CI", [], [], []],
  "Renew expired certificates": [
    ["expired-with-lost-disk"],
    ["kafka-expired"],
    [],
    ["pods-expired"],
    [],
    [],
    "n/a",
  ],
  Revoke: ["CI", ["kafka-revoked"], ["fabric-upgraded"], ["manual"], "n/a", "n/a", "n/a"],
  "Rotate keys and CAs": [
    "full",
    ["manual"],
    [],
    ["kubernetes-rotated"],
    ["fisco-rotated", "fisco-sm"],
    "n/a",
    "n/a",
  ],
  "SM cryptography": ["n/a", "n/a", "n/a", "n/a", ["fisco-sm"], "n/a", "n/a"],
  "External signer": ["CI", [], [], [], "n/a", "n/a", "n/a"],
  "Client CAs": [["manual"], [], [], [], "n/a", "n/a", "n/a"],
  "Fabric CA": [["fabric-ca"], [], [], ["kubernetes-fabric-ca"], "n/a", "n/a", "n/a"],
  "Other owners": ["CI", [], [], ["three-owners"], ["fisco-partners"], "n/a", ["wefe-partners"]],
  Alerts: [
    "CI",
    ["kafka-monitored"],
    ["bft-monitored"],
    ["kubernetes-monitored"],
    ["manual", "fisco-sm-monitored"],
    "stub",
    "stub",
  ],
  Dashboard: ["CI", [], [], ["kubernetes-dashboard-walked"], "stub", "stub", []],
};

/** The scenarios that the matrix refers to. */
export const matrixScenarios = Object.values(features)
  .flat()
  .flatMap((cell) => (typeof cell === "string" ? [] : cell.filter((one) => one !== "manual")));

/** Returns the best evidence of a run on a real program. A stub counts only if there is none. */
export function describeCell(cell: Cell, results: readonly RecordedResult[]): string {
  if (typeof cell === "string") return cell;
  const own = results.filter(({ name }) => cell.includes(name));
  const [newest] = own.filter((one) => !isStub(one)).sort((a, b) => b.at.localeCompare(a.at));
  if (newest) return newest.problems.length > 0 ? "**failed**" : "scenario";
  if (cell.includes("manual")) return "manual";
  return own.some(({ problems }) => problems.length === 0) ? "stub" : "untested";
}

export function featureMatrix(results: readonly RecordedResult[]): { header: string[]; rows: string[][] } {
  return {
    header: ["Feature", ...columns],
    rows: Object.entries(features).map(([feature, cells]) => [
      feature,
      ...cells.map((cell) => describeCell(cell, results)),
    ]),
  };
}
