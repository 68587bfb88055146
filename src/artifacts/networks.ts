import { clientCaFiles } from "./fabric/client-cas.js";
import { partnerFiles } from "./fabric/partners.js";
import { privateSourceFiles } from "./fabric/private-files.js";
import { chaincodeSources } from "./fabric/reader.js";
import { signingRequests } from "./fabric/requests.js";
import { fiscoExchangedFiles } from "./fisco/exchanged-files.js";
import type { PackageReader } from "./reader.js";
import { wefePackages } from "./wefe/reader.js";

/** The readers of the network types' local files, such as source code or a vendor's package. */
export const readers: readonly PackageReader[] = [
  chaincodeSources,
  privateSourceFiles,
  signingRequests,
  clientCaFiles,
  partnerFiles,
  fiscoExchangedFiles,
  wefePackages,
];
