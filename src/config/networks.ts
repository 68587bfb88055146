import type { Count } from "./counts.js";
import { commonUnsupported, type UnsupportedFeature } from "./errors/unsupported.js";
import { readChaincodeFiles } from "./fabric/chaincode-files.js";
import { fabricCounts } from "./fabric/counts.js";
import { type FabricSettings, fabric } from "./fabric/schema.js";
import { fabricTiers } from "./fabric/tiers.js";
import { fabricUnsupported } from "./fabric/unsupported.js";
import { fiscoCounts } from "./fisco/counts.js";
import { type FiscoSettings, fisco } from "./fisco/schema.js";
import { fiscoTiers } from "./fisco/tiers.js";
import { fiscoUnsupported } from "./fisco/unsupported.js";
import type { SettingFile } from "./project-files.js";
import type { TierRows } from "./tier-rows.js";
import { wefeCounts } from "./wefe/counts.js";
import { type WefeSettings, wefe } from "./wefe/schema.js";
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

/** Counts the parts of a stack's networks. */
export function networkCounts(settings: {
  readonly fabric?: FabricSettings | undefined;
  readonly fisco?: FiscoSettings | undefined;
  readonly wefe?: WefeSettings | undefined;
}): Count[] {
  return [
    ...(settings.fabric ? fabricCounts(settings.fabric) : []),
    ...(settings.fisco ? fiscoCounts(settings.fisco) : []),
    ...(settings.wefe ? wefeCounts(settings.wefe) : []),
  ];
}
