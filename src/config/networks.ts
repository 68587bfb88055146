import { commonUnsupported, type UnsupportedFeature } from "./errors/unsupported.js";
import { readChaincodeFiles } from "./fabric/chaincode-files.js";
import { type FabricSettings, fabric } from "./fabric/schema.js";
import { fabricTiers } from "./fabric/tiers.js";
import { fabricUnsupported } from "./fabric/unsupported.js";
import { fisco } from "./fisco/schema.js";
import { fiscoTiers } from "./fisco/tiers.js";
import { fiscoUnsupported } from "./fisco/unsupported.js";
import type { SettingFile } from "./project-files.js";
import type { TierRows } from "./tier-rows.js";
import { wefe } from "./wefe/schema.js";
import { wefeUnsupported } from "./wefe/unsupported.js";

/** The settings schema of each network type, by key. A stack has at least one network. */
export const networkSchemas = {
  fabric: fabric.optional().meta({ description: "A Hyperledger Fabric network." }),
  fisco: fisco.optional().meta({ description: "A FISCO BCOS chain." }),
  wefe: wefe.optional().meta({ description: "A WeFe federation." }),
};

/** Key of a network type. */
export type NetworkKey = keyof typeof networkSchemas;

/** Configuration keys of all network types. */
export const networkKeys = Object.keys(networkSchemas) as readonly NetworkKey[];

/** Per-role resource limits by network type. WeFe is omitted, because its tiers size whole servers, not roles. */
export const networkTiers: readonly TierRows[] = [fabricTiers, fiscoTiers];

/** Known features that a stack cannot have. Findings and the configuration reference name them from this table. */
export const unsupportedFeatures: readonly UnsupportedFeature[] = [
  ...commonUnsupported,
  ...fabricUnsupported,
  ...fiscoUnsupported,
  ...wefeUnsupported,
];

/** Completes newly parsed settings in place, with the content of the files that they refer to. */
export function readNetworkFiles(
  settings: { readonly fabric?: FabricSettings | undefined },
  directory: string,
): SettingFile[] {
  return settings.fabric ? readChaincodeFiles(settings.fabric, directory) : [];
}
