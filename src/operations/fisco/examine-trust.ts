/** Compares the chain's members and the nodes' CAs with what the stack has enforced. */

import type { GateMember } from "../../actions/specs.js";
import type { ChainMembers } from "../../protocols/fisco/readings.js";
import { catTlsFiles } from "../../protocols/fisco/release.js";
import { certificatesIn, summarize } from "../../protocols/formats/certificate-summary.js";
import type { Runtime } from "../../runtime/runtime.js";
import type { Status } from "../../state/status.js";
import { standingOf } from "../../topology/fisco/changes/membership.js";
import { deployedChain, membershipName } from "../../topology/fisco/state.js";
import type { StatusFinding } from "../../topology/health/status/report.js";

/**
 * Reports the node IDs that the stack has removed, and that the longest ledger has.
 * @param size the number of nodes that were queried. A minority may lag
 */
export function returnedMembers(
  status: Status,
  ledgers: readonly (ChainMembers & { readonly last: number })[],
  size: number,
): StatusFinding[] {
  const { completed, record } = deployedChain(status);
  const [newest] = ledgers.toSorted((a, b) => b.last - a.last);
  const isMajority = ledgers.length > Math.max(size, completed?.quorum.members.length ?? 0) / 2;
  // A later update may be adding a node again.
  if (!newest || !completed || !isMajority || record?.revision !== completed.revision) return [];
  const next = replaceCommand(status, membershipName);
  return completed.nodes
    .filter(({ id, role }) => role === "free" && standingOf(newest, id).role !== "free")
    .map(({ name, id }) => ({
      level: "bad",
      subject: "chain",
      message: `has the node ID ${id.slice(0, 16)}… of ${name}, which the stack has removed; run ${next}`,
      alarm: "trust-returned",
      next,
    }));
}

/** Reports the nodes that trust a CA which a completed rotation has removed. A CA is a file of the node's container. */
export async function returnedCas(
  status: Status,
  members: readonly GateMember[],
  runtime: Runtime,
): Promise<StatusFinding[]> {
  const { completed, certificates } = deployedChain(status);
  if (completed?.caRotation?.phase !== "complete") return [];
  const isCurrent = (key: string) => certificates.some((one) => one.key === key && one.date === undefined);
  const retired = certificates.map(({ key }) => key).filter((key) => !isCurrent(key));
  const found = members.map(async (member): Promise<StatusFinding[]> => {
    const { stdout } = await (await runtime.to(member)).run(catTlsFiles("ca.crt"));
    const next = "npx consortium recover update";
    return certificatesIn(stdout)
      .map(summarize)
      .filter(({ key }) => retired.includes(key))
      .map(({ name }) => ({
        level: "bad",
        subject: member.name,
        message: `trusts the CA ${name}, which the stack has removed, so its container is an older one; run ${next}, then pulumi up. If that changes nothing, its files were edited: run npx consortium drift`,
        alarm: "trust-returned",
        next,
      }));
  });
  // A node that does not run already has a finding.
  return (await Promise.all(found.map((one) => one.catch(() => [])))).flat();
}

/** Returns the command that runs an action again. */
export function replaceCommand({ resources }: Status, action: string): string {
  const { urn, protect } = resources.get(action) ?? {};
  return `${protect ? `pulumi state unprotect '${urn}' && ` : ""}pulumi up --replace '${urn}'`;
}
