import { Option } from "commander";
import { UsageError } from "../../operations/errors.js";
import { loadChain } from "../../operations/fisco/load-chain.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { readOutput } from "../../operations/stack/state.js";
import { certificateId } from "../../topology/fisco/plan/certificates/planned.js";
import { certificateName } from "../../topology/fisco/plan/material.js";
import {
  type AdminAccount,
  keyFiles,
  type SdkCredentials,
  sdkBundle,
  tlsPath,
} from "../../topology/fisco/plan/sdk-bundle.js";
import type { BundleExporter } from "../command-extension.js";

const help = `
Writes config.toml, which lists the nodes to connect to, and the agency's SDK certificate and key in conf/.
The Java SDK and the console of the chain's major version load these files unchanged.
--certificate-only writes conf/*.crt. It needs the passphrase, because they are derived from the keys.`;

/** `sdk` for a FISCO BCOS chain. */
export const fiscoBundleExporter: BundleExporter<{ readonly admin?: true }> = {
  key: "fisco",
  title: "FISCO BCOS",
  help,
  examples: ["sdk bank --stack fisco3 --out ~/shop", "sdk bank --stack fisco3 --admin --out ~/governor"],
  options: [new Option("--admin", "also export the admin account, which governs the chain, and select it")],
  organizationsKey: "agencies",
  bundle,
  async certificates(stackRef, agency, options) {
    if (options.admin) throw new UsageError("the admin account has no certificate; omit --admin");
    const { subject, identity, files, certificate } = await bundle(stackRef, agency, options);
    const own = Object.entries(files).filter(([path]) => path.endsWith(".crt"));
    return { subject, identity, certificate, files: Object.fromEntries(own) };
  },
};

async function bundle(stackRef: StackRef, agency: string, options: { readonly admin?: true }) {
  const { chain } = await loadChain(stackRef);
  if (options.admin && chain.invitation)
    throw new UsageError("only the founder has the admin account of this chain; omit --admin");
  const sdks = await readOutput<Readonly<Record<string, SdkCredentials>>>(stackRef, "sdks");
  const credentials = Object.hasOwn(sdks, agency) ? sdks[agency] : undefined;
  if (!credentials)
    throw new UsageError(`${agency} is not a deployed agency; the stack has ${Object.keys(sdks).join(", ")}`);
  if (credentials.peers.length === 0)
    throw new UsageError(
      `${agency} has no sealer or observer to connect to. Add one to fisco.agencies.${agency}.nodes and run pulumi up`,
    );
  const admin = options.admin && (await readOutput<AdminAccount>(stackRef, "chainAdmin"));
  return {
    subject: `the SDK certificate of ${agency}${admin ? ` and the admin account ${admin.address}` : ""}`,
    identity: { organization: agency, ...(admin ? { admin: admin.address } : {}) },
    files: sdkBundle(chain, agency, credentials, admin),
    certificate: { name: certificateName(certificateId.sdk(agency)), path: tlsPath(chain, "sdk.crt") },
    secrets: keyFiles(chain),
    ...(admin ? { adminPowers: "add and remove the chain's nodes" } : {}),
  };
}
