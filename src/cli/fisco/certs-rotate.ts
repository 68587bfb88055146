import { UsageError } from "../../operations/errors.js";
import { loadChain } from "../../operations/fisco/load-chain.js";
import { exportedKeys } from "../../operations/inspect/exports.js";
import type { Change, Outcome } from "../../operations/outcome.js";
import { openStack } from "../../operations/stack/open.js";
import { settingsLocation } from "../../operations/stack/project.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { exportState } from "../../operations/stack/state.js";
import { isAir } from "../../protocols/fisco/release.js";
import { logProgress } from "../../runtime/scope.js";
import { networkOf, statusIn } from "../../state/status.js";
import { phaseOutOfOrder } from "../../topology/changes/ca-rotation.js";
import { isShared } from "../../topology/fisco/plan/partners/plan.js";
import { deployedChain } from "../../topology/fisco/state.js";
import type { CertificateExtension } from "../command-extension.js";
import { writeSetting } from "../stack-file/edit-stack-file.js";

export const fiscoCertificates: CertificateExtension = {
  key: "fisco",
  title: "FISCO BCOS",
  help: `
Replaces the CAs of a 3.x chain and of all its agencies, so it takes no organisation. Nodes and SDKs get new TLS keys.
Node IDs and the admin account stay.`,
  examples: ["certs rotate-ca --stack chain"],
  options: [],
  rotateHelp: {
    help: `
Takes the name of a 3.x node, or sdk@AGENCY. A node gets a new TLS key and a new node ID. Its old ID is removed from
the chain first, so the chain has one sealer less until the node has rejoined. FISCO BCOS checks no CRL, so the old TLS
certificate stays valid until it expires or you run certs rotate-ca. The admin account cannot be rotated.`,
    examples: ["certs rotate node0 --stack chain", "certs rotate sdk@bank --stack chain"],
  },
  async list(stackRef) {
    const now = new Date().toISOString();
    const { certificates } = deployedChain(await openStack(stackRef).status());
    const isExported = await exportedKeys(stackRef);
    // The bundle of an SM chain also has the holder's encryption key.
    const exported = certificates.filter(({ key }) => isExported(key));
    return certificates.map((one) => ({
      ...one,
      status: one.date ? "retired" : one.notAfter < now ? "expired" : "valid",
      custody: one.date ? "unknown" : "state",
      exported:
        exported.some(({ name, date }) => name === one.name && date === one.date) || isExported(one.key),
    }));
  },
  rotate: rotateKeys,
  async read(stackRef, organization) {
    const { chain } = await loadChain(stackRef);
    if (!isAir(chain))
      throw new UsageError(`the CAs of FISCO BCOS ${chain.version} cannot be rotated; only those of 3.x can`);
    if (isShared(chain))
      throw new UsageError(
        "the CAs of a chain with several owners cannot be rotated, because the other owners' nodes would not trust the new CA; see docs/guides/partners-fisco.md",
      );
    if (organization !== undefined)
      throw new UsageError(
        `nodes trust the chain's CA, so one agency cannot be rotated alone; omit ${organization}`,
      );
    const state = await exportState(stackRef);
    if (networkOf(state) === undefined)
      throw new UsageError(`the chain is not deployed yet; run pulumi up --stack ${stackRef.stack}`);
    const applied = deployedChain(statusIn(state)).completed?.caRotation;
    return {
      owner: "the chain",
      written: chain.caRotation,
      applied,
      setting: "caRotation",
      valueFor: async (rotation) => rotation,
      refusal: (rotation) => phaseOutOfOrder(rotation, applied),
    };
  },
};

async function rotateKeys(stackRef: StackRef, identity: string): Promise<Outcome | undefined> {
  const { chain } = await loadChain(stackRef);
  const node = chain.nodes.find(({ name }) => name === identity);
  const isSdk = chain.agencies.some(({ name }) => identity === `sdk@${name}`);
  if (!node && !isSdk && identity !== "admin") return undefined;
  const state = await exportState(stackRef);
  const generation = (deployedChain(statusIn(state)).appliedKeys[identity] ?? 1) + 1;
  const report = { identity, generation, written: false };
  const others = chain.nodes.filter((one) => one !== node && one.role === "sealer");
  const refused = [
    !isAir(chain) &&
      `the keys of FISCO BCOS ${chain.version} cannot be rotated; add a new node and remove this one`,
    !node && !isSdk && "only the chain's committee can replace a governor; see docs/guides/certificates.md",
    networkOf(state) === undefined &&
      `the chain is not deployed yet; run pulumi up --stack ${stackRef.stack}`,
    node && chain.invitation && "only the founder can replace a node ID; add a new node and remove this one",
    node && others.length === 0 && "it is the only sealer; add a second one first",
  ].find((reason) => typeof reason === "string");
  if (refused)
    return { report: { ...report, refused }, notice: `${identity} was not rotated: ${refused}\n`, status: 1 };
  logProgress(`stack ${stackRef.stack}: rotate the keys of ${identity}`);
  logProgress(
    node
      ? `  pulumi up removes the node's ID from the chain, restarts the node with a new ID and TLS key, and restores its role`
      : "  pulumi up generates a new key; export it with npx consortium sdk",
  );
  logProgress(
    "warning: the old TLS certificate stays valid until it expires, because FISCO BCOS checks no CRL. To end it earlier, run npx consortium certs rotate-ca",
  );
  const apply = `pulumi up --stack ${stackRef.stack}\n`;
  const next = `in ${settingsLocation(stackRef)}. To apply it: ${apply}`;
  if ((chain.rotatedKeys?.[identity] ?? 1) >= generation)
    return { report, notice: `Already recorded ${next}` };
  if (stackRef.applied)
    return {
      report,
      notice: `The settings are in ${settingsLocation(stackRef)}. Set fisco.rotatedKeys["${identity}"] to ${generation}, then run: ${apply}`,
      status: 1,
    };
  const change: Change = {
    confirm: { question: "An applied rotation is permanent. Type the name to confirm:", answer: identity },
    audit: { identity, generation },
    async apply() {
      // Read again: another rotation may have been recorded while this one waited for confirmation.
      const { rotatedKeys } = (await loadChain(stackRef)).chain;
      writeSetting(stackRef, "fisco", "rotatedKeys", { ...rotatedKeys, [identity]: generation });
      return { report: { ...report, written: true }, notice: `Recorded ${next}` };
    },
  };
  return { report, change };
}
