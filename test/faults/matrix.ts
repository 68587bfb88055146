/** The matrix of docs/reference/tested.md. */
import { isStub, type RecordedResult } from "./result.js";

/** A fixed text, or the evidence outside CI: scenarios, and the dates on which runs by hand on real programs were recorded. */
type Cell = "CI" | "full" | "stub" | "n/a" | readonly string[];

const columns = ["Raft", "Kafka", "BFT", "Kubernetes", "FISCO BCOS 3.x", "FISCO BCOS 2.9", "WeFe 3.8"];

const features: Readonly<Record<string, readonly Cell[]>> = {
  Deploy: ["CI", "CI", ["bft-changed"], "CI", ["fisco-rotated", "fisco-sm"], ["2026-12-26"], "stub"],
  "Rolling update": [
    "CI",
    "full",
    ["bft-changed"],
    ["kubernetes-upgraded"],
    ["fisco-upgraded", "fisco-rotated"],
    ["2027-01-01"],
    "stub",
  ],
  "Add a node": [
    ["raft-changed"],
    "full",
    ["bft-changed"],
    ["2026-12-25"],
    ["fisco-rotated", "fisco-sm"],
    ["2026-12-26"],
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
  Hibernate: [["2026-12-25"], ["2026-12-31"], [], ["2027-01-02"], ["2026-12-26"], "stub", "stub"],
  "Rebuild a node": ["CI", ["broker-disks-lost"], "n/a", ["2026-12-25"], ["2027-01-01"], "stub", "n/a"],
  "Replace a lost server": ["CI", ["2026-12-26"], [], [], ["fisco-server-lost"], [], []],
  "`recover quorum`": [["raft-quorum-lost"], "n/a", "n/a", ["kubernetes-quorum-lost"], "n/a", "n/a", "n/a"],
  "Back up and restore": [
    "CI",
    ["kafka-backup"],
    ["fabric-upgraded"],
    ["kubernetes-backup"],
    ["2027-01-01", "fisco-backup", "fisco-sm-backup"],
    ["2027-01-01"],
    ["wefe-backup"],
  ],
  "Renew expired certificates": [
    ["expired-with-lost-disk"],
    ["kafka-expired"],
    [],
    ["pods-expired"],
    [],
    [],
    "n/a",
  ],
  Revoke: ["CI", ["kafka-revoked"], ["fabric-upgraded"], ["2026-12-31"], "n/a", "n/a", "n/a"],
  "Rotate keys and CAs": [
    "CI",
    ["2026-12-29"],
    [],
    ["kubernetes-rotated"],
    ["fisco-rotated", "fisco-sm"],
    "n/a",
    "n/a",
  ],
  "SM cryptography": ["n/a", "n/a", "n/a", "n/a", ["fisco-sm"], "n/a", "n/a"],
  "External signer": ["CI", [], [], [], "n/a", "n/a", "n/a"],
  "Client CAs": [["2027-01-01"], [], [], [], "n/a", "n/a", "n/a"],
  "Other owners": ["CI", [], [], ["three-owners"], ["fisco-partners"], "n/a", ["wefe-partners"]],
  Alerts: [
    "CI",
    ["kafka-monitored"],
    ["bft-monitored"],
    ["kubernetes-monitored"],
    ["2027-01-01", "fisco-sm-monitored"],
    "stub",
    "stub",
  ],
  Dashboard: ["CI", [], [], [], "stub", "stub", []],
};

const isDate = (evidence: string) => /^\d/.test(evidence);

/** The scenarios that the matrix refers to. */
export const matrixScenarios = Object.values(features)
  .flat()
  .flatMap((cell) => (typeof cell === "string" ? [] : cell.filter((one) => !isDate(one))));

/** Returns the date of the newest run on a real program. A stub counts only if there is none. */
export function describeCell(cell: Cell, results: readonly RecordedResult[]): string {
  if (typeof cell === "string") return cell;
  const own = results.filter(({ name }) => cell.includes(name));
  const [newest] = [
    ...cell.filter(isDate).map((at) => ({ at, problems: [] })),
    ...own.filter((one) => !isStub(one)),
  ].sort((a, b) => b.at.localeCompare(a.at));
  if (!newest) return own.some(({ problems }) => problems.length === 0) ? "stub" : "untested";
  return `${newest.problems.length > 0 ? "**failed** " : ""}${newest.at.slice(0, 10)}`;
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
