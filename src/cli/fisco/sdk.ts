import { Option } from "commander";
import { UsageError } from "../../operations/errors.js";
import { loadChain } from "../../operations/fisco/load-chain.js";
import { readOutput } from "../../operations/stack/state.js";
import {
  type AdminAccount,
  keyFiles,
  type SdkCredentials,
  sdkBundle,
} from "../../topology/fisco/plan/sdk-bundle.js";
import type { BundleExporter } from "../command-extension.js";

const help = `
Writes config.toml, which lists the nodes to connect to, and the agency's SDK certificate and key in conf/.
The Java SDK and the console of the chain's major version load these files unchanged.`;

/** `sdk` for a FISCO BCOS chain. */
export const fiscoBundleExporter: BundleExporter<{ readonly admin?: true }> = {
  key: "fisco",
  title: "FISCO BCOS",
  help,
  examples: ["sdk bank --stack fisco3 --out ~/shop", "sdk bank --stack fisco3 --admin --out ~/governor"],
  options: [new Option("--admin", "also export the admin account, which governs the chain, and select it")],
  organizationsKey: "agencies",
  async bundle(stackRef, agency, options) {
    const { chain } = await loadChain(stackRef);
    if (options.admin && chain.invitation)
      throw new UsageError("only the founder has the admin account of this chain; omit --admin");
    const sdks = await readOutput<Readonly<Record<string, SdkCredentials>>>(stackRef, "sdks");
    const credentials = Object.hasOwn(sdks, agency) ? sdks[agency] : undefined;
    if (!credentials)
      throw new UsageError(
        `${agency} is not a deployed agency; the stack has ${Object.keys(sdks).join(", ")}`,
      );
    if (credentials.peers.length === 0)
      throw new UsageError(
        `${agency} has no sealer or observer to connect to. Add one to fisco.agencies.${agency}.nodes and run pulumi up`,
      );
    const admin = options.admin && (await readOutput<AdminAccount>(stackRef, "chainAdmin"));
    return {
      subject: `the SDK certificate of ${agency}${admin ? ` and the admin account ${admin.address}` : ""}`,
      identity: { organization: agency, ...(admin ? { admin: admin.address } : {}) },
      files: sdkBundle(chain, agency, credentials, admin),
      secrets: keyFiles(chain),
      ...(admin ? { adminPowers: "add and remove the chain's nodes" } : {}),
    };
  },
};
