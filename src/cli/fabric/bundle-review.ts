/** The checks of `org import` that need Fabric's protobuf modules. */

import { readExchangedText } from "../../artifacts/exchanged-file.js";
import { fromFile } from "../../operations/errors.js";
import { selectNamed } from "../../operations/fabric/caller.js";
import { channelClient } from "../../operations/fabric/channel-client.js";
import { readOperations } from "../../operations/fabric/operations.js";
import { projectPath, replacementLines } from "../../operations/stack/exchange.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { firstLine } from "../../operations/text/lines.js";
import { InvalidFileError, isSealedBy } from "../../protocols/exchange.js";
import { configDiff } from "../../protocols/fabric/blocks/changes/config-diff.js";
import { applicationGroup } from "../../protocols/fabric/blocks/channel-groups.js";
import {
  configOf,
  type Genesis,
  group,
  minimalSigners,
  mspsOf,
  policyAt,
  signerInRole,
} from "../../protocols/fabric/blocks/index.js";
import { readMsp } from "../../protocols/fabric/blocks/msp.js";
import { partnerGroup } from "../../protocols/fabric/blocks/partners.js";
import { keyFingerprint, validateIdentity } from "../../protocols/fabric/blocks/policy/identity.js";
import { peerOrganizationPolicies } from "../../protocols/fabric/blocks/policy/policies.js";
import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { logProgress } from "../../runtime/scope.js";
import { readBundle, readInvitation } from "../../topology/fabric/plan/bundle.js";
import { foreignMembers, isShared } from "../../topology/fabric/plan/partners.js";
import type { FabricPlan, Partner, PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { deployedFabric } from "../../topology/fabric/state/status.js";

const mspOf = ({ msp }: Partner) => readMsp(Buffer.from(msp, "base64"));

/**
 * Checks that a bundle for a known MSP ID comes from that organisation.
 * @param text the bundle. Absent for an MSP directory, whose MSP ID and nodes the operator has typed
 * @returns the lines that show how it differs from the bundle that it replaces
 * @throws UsageError
 */
export async function reviewBundle(
  stackRef: StackRef,
  plan: PlanWithFabric,
  { path, partner, text }: { readonly path: string; readonly partner: Partner; readonly text?: string },
): Promise<string[]> {
  const { mspId } = partner;
  const former = plan.networks.fabric.partners?.find((one) => one.mspId === mspId);
  if (former?.fingerprint === partner.fingerprint) return [];
  const known = (await sharedChannels(stackRef, plan, mspId)).flatMap(({ channel, root }) => {
    const msp = mspsOf(root).get(mspId);
    return msp ? { msp, source: `channel ${channel}` } : [];
  });
  if (former && known.length === 0)
    known.push({ msp: mspOf(former), source: `fabric.partners.${former.name}` });
  fromFile(path, () => {
    const certificate = text === undefined ? "" : atob(readBundle(text).signer ?? "");
    for (const { msp, source } of known) {
      const roots = msp.getRootCertsList_asU8().map(keyFingerprint);
      const isAuthentic =
        text === undefined
          ? mspOf(partner)
              .getRootCertsList_asU8()
              .every((one) => roots.includes(keyFingerprint(one)))
          : isSealedBy(text, certificate) &&
            validateIdentity({ mspId, certificate }, msp).principals.includes(`${mspId}.admin`);
      if (!isAuthentic)
        throw new InvalidFileError(
          `${source} already has ${mspId}, ${text === undefined ? "with other root CAs" : "and no admin of that organisation has signed the file"}`,
        );
    }
  });
  return former ? replacementLines(former.file ?? former.name, describe(former), describe(partner)) : [];
}

/** Returns the verified configuration of each channel with other owners. If it cannot be read, that of its invitation. */
async function sharedChannels(stackRef: StackRef, plan: PlanWithFabric, mspId: string) {
  const shared = plan.networks.fabric.channels.filter(isShared);
  if (shared.length === 0) return [];
  const { configs } = deployedFabric(await openStack(stackRef).status());
  const operations = configs.length > 0 ? await readOperations(stackRef) : undefined;
  return withRuntime(async (runtime) => {
    const found = shared.map(async ({ name, invitation }) => {
      if (operations?.channels.some((one) => one.name === name)) {
        const client = channelClient({ stackRef, plan, runtime, operations }, name);
        // The bundle may have the addresses without which the orderers have no leader.
        const block = await client
          .configBlock()
          .catch((error: unknown) =>
            logProgress(
              `warning: only the stack's files are compared, not channel ${name}: ${firstLine(error)}`,
            ),
          );
        client.reader.requireProven((one) => one.mspId === mspId);
        if (block) return configOf(block);
      }
      if (!invitation?.file) return [];
      const { configBlock } = readInvitation(readExchangedText(projectPath(stackRef, invitation.file)));
      return configOf(Buffer.from(configBlock, "base64"));
    });
    return (await Promise.all(found)).flat();
  }, interactiveDialPolicy);
}

function describe(partner: Partner): string[] {
  return [
    ...configDiff(group({}), partnerGroup(partner)).map((line) => line.slice("+ Channel/".length)),
    ...partner.peers.map((one) => `peer ${one}`),
    ...partner.orderers.map((one) => `orderer ${one}`),
    ...Object.entries(partner.hosts).map(([host, address]) => `${host} is at ${address}`),
  ];
}

/** Returns a warning if the present members of a channel could not undo an admission. */
export async function removalWarnings(
  stackRef: StackRef,
  fabric: FabricPlan,
  name: string,
  partner: Partner,
): Promise<string[]> {
  const channel = selectNamed(fabric.channels, "channel", name);
  const own = fabric.organizations.filter((one) => channel.organizations.includes(one.name));
  const members = [...own, ...foreignMembers(fabric, channel)].map(({ mspId }) => mspId);
  const groups = [...members, partner.mspId].map((id) => [
    id,
    group({ policies: peerOrganizationPolicies(id) }),
  ]);
  const admins = members.map((id) => signerInRole(id, "admin"));
  const allowsRemoval = (agreement: Genesis["agreement"]) => {
    const Application = applicationGroup(fabric.version, Object.fromEntries(groups), agreement);
    return minimalSigners(
      [policyAt(group({ groups: { Application } }), "/Channel/Application/Admins")],
      admins,
    );
  };
  // An update admits organisations before it changes policies.
  const deployedAgreement = async () =>
    deployedFabric(await openStack(stackRef).status()).configs.find(({ spec }) => spec.channel === name)?.spec
      .desired.agreement;
  if (
    allowsRemoval(channel.agreement) &&
    (!channel.agreement?.policies?.Admins || allowsRemoval(await deployedAgreement()))
  )
    return [];
  return [
    `warning: without the signature of ${partner.name}, this admission cannot be withdrawn, even if it never accepts. To avoid that, set fabric.channels.${name}.policies.Admins and run pulumi up before this import`,
  ];
}
