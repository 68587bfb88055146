import { unlessAssumed } from "../../../config/assumed.js";
import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { LoadedSettings } from "../../../config/load.js";
import { defaultMspId } from "../../names.js";

/** A stack that has a Fabric network. */
export type FabricStack = LoadedSettings & { readonly fabric: FabricSettings };

/** Returns the MSP id of an organisation. */
export function mspIdOf(fabric: FabricSettings, organization: string): string {
  return fabric.organizations[organization]?.mspId ?? defaultMspId(organization);
}

/** Returns every chaincode with its channel and its path below `fabric`. Omits those with an assumed value. */
export function everyChaincode({ channels }: FabricSettings) {
  return Object.entries(channels).flatMap(([channelName, channel]) =>
    Object.entries(channel.chaincodes).flatMap(([name, chaincode]) =>
      unlessAssumed(() => [
        {
          ...chaincode,
          channel,
          source: chaincode.path,
          path: ["channels", channelName, "chaincodes", name],
        },
      ]),
    ),
  );
}
