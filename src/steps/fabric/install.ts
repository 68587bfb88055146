import { peer } from "@hyperledger/fabric-protos";
import type { Step } from "../step.js";
import { OrganizationClient } from "./organization-client.js";
import { payloadOf, systemCall } from "./peers.js";
import type { InstallSpec, Secrets } from "./specs.js";
import { type Target, targetsIn } from "./targets.js";

/** Installs the package on the organisation's peers that lack it. */
export const installChaincode: Step<InstallSpec, Secrets> = {
  run({ place, peers, packageId, packageBase64 }, secrets) {
    return OrganizationClient.use(place, secrets, async (client) => {
      const installed = targetsIn({ ...place.organization, peers }).map(async (target) => {
        const { name } = target.node;
        if ((await listInstalledPackages(client, target)).includes(packageId)) return [];
        await installOn(client, target, Buffer.from(packageBase64, "base64"));
        if (!(await listInstalledPackages(client, target)).includes(packageId))
          throw client.error(
            `${name} installed the package under an ID other than ${packageId}`,
            "the package does not match the plan; run npm run setup and pulumi up again",
          );
        return [name];
      });
      return { packageId, installed: (await Promise.all(installed)).flat(), at: new Date().toISOString() };
    });
  },
};

/** Returns the IDs of the packages installed on a peer. */
export async function listInstalledPackages(client: OrganizationClient, target: Target): Promise<string[]> {
  const args = new peer.lifecycle.QueryInstalledChaincodesArgs().serializeBinary();
  const call = systemCall("_lifecycle", "QueryInstalledChaincodes", [args]);
  const payload = payloadOf(
    client,
    target,
    "the list of installed packages",
    await client.queryWithRetry(target, call),
  );
  return peer.lifecycle.QueryInstalledChaincodesResult.deserializeBinary(payload)
    .getInstalledChaincodesList()
    .map((one) => one.getPackageId());
}

async function installOn(client: OrganizationClient, target: Target, bytes: Uint8Array): Promise<void> {
  const args = new peer.lifecycle.InstallChaincodeArgs();
  args.setChaincodeInstallPackage(bytes);
  const call = systemCall("_lifecycle", "InstallChaincode", [args.serializeBinary()]);
  const response = await client.queryWithRetry(target, call);
  if ("failure" in response && response.failure === "already") return;
  payloadOf(client, target, "installing the package", response);
}
