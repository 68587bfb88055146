import { peer } from "@hyperledger/fabric-protos";
import { chaincodePackage } from "../../../topology/fabric/plan/chaincode/package.js";
import { adminAction, type OrganizationClient } from "../organization-client.js";
import { payloadOf, systemCall } from "../peers.js";
import type { InstallSpec } from "../specs.js";
import { type Target, targetsIn } from "../targets.js";
import { queryInstalled } from "./lifecycle.js";

/** Installs the package on the organisation's peers that lack it. */
export const installChaincode = adminAction(
  async (client, { adminContext, peers, packageId, package: content }: InstallSpec) => {
    const installed = targetsIn({ ...adminContext.organization, peers }).map(async (target) => {
      const { name } = target.node;
      if ((await listInstalledPackages(client, target)).includes(packageId)) return [];
      await installOn(client, target, chaincodePackage(content).bytes);
      if (!(await listInstalledPackages(client, target)).includes(packageId))
        throw client.error(
          `${name} installed the package under an ID other than ${packageId}`,
          "the package does not match the plan; run pulumi up again",
        );
      return [name];
    });
    return { packageId, installed: (await Promise.all(installed)).flat(), at: new Date().toISOString() };
  },
);

/** Returns the IDs of the packages installed on a peer. */
export async function listInstalledPackages(client: OrganizationClient, target: Target): Promise<string[]> {
  return (await queryInstalled(client, target)).map((one) => one.getPackageId());
}

async function installOn(client: OrganizationClient, target: Target, bytes: Uint8Array): Promise<void> {
  const args = new peer.lifecycle.InstallChaincodeArgs();
  args.setChaincodeInstallPackage(bytes);
  const call = systemCall("_lifecycle", "InstallChaincode", [args.serializeBinary()]);
  const response = await client.queryWithRetry(target, call);
  if ("failure" in response && response.failure === "already") return;
  payloadOf(client, target, "installing the package", response);
}
