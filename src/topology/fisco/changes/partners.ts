/** Compares the files of other owners with the status. */

import { createPublicKey, X509Certificate } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { Finding } from "../../../config/findings.js";
import { InvalidFileError, requireUnexpired, type Sealed } from "../../../protocols/exchange.js";
import { isSameKey } from "../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../state/status.js";
import { pending } from "../plan/partners/files.js";
import { fileFinding, invitationOf, partnerNodes } from "../plan/partners/plan.js";
import type { FiscoPartner, FiscoPlan, Invitation } from "../plan/types.js";
import type { ChainRecord, RecordedFile } from "../state.js";
import { deployedChain } from "../state.js";
import { recordedFiles } from "./history.js";

function recordIn(status: Status): ChainRecord | undefined {
  const { record, hasRecord } = deployedChain(status);
  return hasRecord ? record : undefined;
}

/** Returns at most one error for each file that the stack must not start to use now. */
export function refusedFiles(chain: FiscoPlan, status: Status, now: Date): Finding[] {
  const last = recordIn(status)?.files ?? {};
  const next = recordedFiles(chain);
  if (chain.invitation === pending && Object.keys(last).length > 0)
    return [
      fileFinding(undefined, "the stack has already joined a chain", {
        remedy: "restore the path of its invitation. To leave the chain, see docs/guides/partners-fisco.md",
      }),
    ];
  const invitation = invitationOf(chain);
  if (invitation) {
    const { agency } = invitation;
    const problem =
      certificateProblem(invitation, status, now) ??
      fileProblem(invitation, now, last[agency], next[agency], "the invitation is for another chain");
    return problem ? [fileFinding(undefined, problem)] : [];
  }
  return (chain.partners ?? []).flatMap((partner) => {
    const { name, request } = partner;
    const otherKey = `the chain already has an agency ${name}, with another CA key`;
    const problem = fileProblem(request, now, last[name], next[name], otherKey) ?? idProblem(partner, status);
    return problem ? [fileFinding(name, problem)] : [];
  });
}

/** @param unrelated the problem if the file does not continue the one in use */
function fileProblem(
  file: Sealed<object>,
  now: Date,
  used: RecordedFile | undefined,
  next: RecordedFile | undefined,
  unrelated: string,
): string | undefined {
  if (used?.fingerprint === file.fingerprint) return undefined;
  if (used && used.identity !== next?.identity) return unrelated;
  if (used && Date.parse(file.created) < Date.parse(used.created))
    return `the file is older than the one in use, which was created at ${used.created}`;
  try {
    requireUnexpired(file, now);
    return undefined;
  } catch (error) {
    if (error instanceof InvalidFileError) return error.message;
    throw error;
  }
}

function certificateProblem({ agency, ca, certificate }: Invitation, status: Status, now: Date) {
  const own = status.keyResources.get(`fisco-keys-agency-${agency}`)?.publicKey;
  if (own === undefined || !isSameKey(new X509Certificate(certificate).publicKey, createPublicKey(own)))
    return `the invitation is for another CA key than that of ${agency} in this stack`;
  const isNew = recordIn(status)?.files === undefined;
  const expired = [ca, certificate].find((pem) => new Date(new X509Certificate(pem).validTo) < now);
  return isNew && expired ? "the invitation has an expired certificate" : undefined;
}

function idProblem({ name: agency, nodes }: FiscoPartner, status: Status): string | undefined {
  const recorded = recordIn(status)?.partnerNodes ?? {};
  const { completed } = deployedChain(status);
  for (const { name, id } of nodes) {
    const was = recorded[id];
    const holder = was?.name ?? completed?.nodes.find((node) => node.id === id)?.name;
    // Overrides are by name, so a renamed node would escape them.
    if (holder !== undefined && (was?.agency !== agency || holder !== name))
      return `${name} has the node ID of ${holder}`;
    // An unfinished removal can be reverted.
    if (was?.removed && was.changed <= (completed?.revision ?? 0))
      return `${name} has a node ID that was removed from the chain, and whose key may be stolen; its owner must add a node with another name`;
  }
  return undefined;
}

/**
 * Returns why a founder must not restore chain nodes from a backup. A partner may, because it has too little weight to
 * fork the chain.
 * @param saved the state in the backup
 */
export function restoreRefusal(
  chain: FiscoPlan,
  scope: "network" | "node",
  saved: Status,
  current: Status,
): string | undefined {
  const [then = {}, now] = [saved, current].map(
    (status) => recordIn(status) && (recordIn(status)?.partnerNodes ?? {}),
  );
  const completed = deployedChain(now ? current : saved).completed?.revision ?? 0;
  const remaining = Object.values(now ?? then).filter(
    ({ removed, changed }) => !removed || changed > completed,
  );
  const names = new Set([
    ...(chain.partners ?? []).map(({ name }) => name),
    ...remaining.map(({ agency }) => agency),
  ]);
  if (names.size > 0)
    return `${[...names].join(", ")} may have later blocks, so restored sealers could fork the chain. To rebuild one node, run npx consortium recover node NODE. If all are lost, see docs/guides/partners-fisco.md`;
  return scope === "network" && now && !isDeepStrictEqual(then, now)
    ? "a partner was removed after the backup, and the restore would undo that. Select a later backup"
    : undefined;
}

/** Returns the partners' nodes that an update with this plan removes permanently. */
export function removedNodes(chain: FiscoPlan, status: Status): string[] {
  const kept = partnerNodes(chain).map(({ id }) => id);
  return Object.entries(recordIn(status)?.partnerNodes ?? {})
    .filter(([id, { removed }]) => !removed && !kept.includes(id))
    .map(([, { name }]) => name);
}
