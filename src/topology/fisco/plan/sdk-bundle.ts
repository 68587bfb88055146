import { isAir } from "../../../protocols/fisco/release.js";
import type { FiscoPlan } from "./types.js";

/** An agency's entry in the stack output `sdks`. The files are PEM. */
export interface SdkCredentials {
  /** `address:port` of the nodes to connect to. */
  readonly peers: readonly string[];
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
  /** SM only. */
  readonly encryption?: { readonly certificate: string; readonly key: string };
}

/** The stack output `chainAdmin`. */
export interface AdminAccount {
  readonly address: string;
  /** PKCS#8 PEM. */
  readonly key: string;
}

type Chain = Pick<FiscoPlan, "version" | "crypto" | "groupId" | "sdkCertificate">;

/** Returns the path of a TLS file. All keys are in `conf/`, so that one `cp` installs a bundle in the console. */
export const tlsPath = ({ crypto }: Chain, name: string) => `conf/${crypto === "sm" ? "sm_" : ""}${name}`;

const adminPath = "conf/admin.pem";

/** Returns the paths of the secret files that a bundle can have. */
export function keyFiles(chain: Chain): string[] {
  const keys = chain.crypto === "sm" ? ["sdk.key", "ensdk.key"] : ["sdk.key"];
  return [...keys.map((name) => tlsPath(chain, name)), adminPath];
}

/** Returns the files of an agency's application by path. With `admin`, it signs with that account. */
export function sdkBundle(
  chain: Chain,
  agency: string,
  { peers, ca, certificate, key, encryption }: SdkCredentials,
  admin: AdminAccount | undefined,
): Record<string, string> {
  return {
    "README.md": readme(chain, agency, admin),
    "config.toml": sdkConfigFile(chain, peers, admin && adminPath),
    [tlsPath(chain, "ca.crt")]: ca,
    [tlsPath(chain, "sdk.crt")]: certificate,
    [tlsPath(chain, "sdk.key")]: key,
    ...(encryption && {
      [tlsPath(chain, "ensdk.crt")]: encryption.certificate,
      [tlsPath(chain, "ensdk.key")]: encryption.key,
    }),
    ...(admin ? { [adminPath]: admin.key } : {}),
  };
}

/**
 * Renders `config.toml` for the Java SDK and the console, with the keys of the SDK's config-example.toml. The SDK casts
 * every scalar to a string, so numbers and booleans are quoted.
 * @param accountFile the PEM file of the account that signs. Default: the SDK generates an account
 */
export function sdkConfigFile(
  chain: Pick<Chain, "version" | "crypto" | "groupId">,
  peers: readonly string[],
  accountFile?: string,
): string {
  const air = isAir(chain);
  const sections = {
    cryptoMaterial: { certPath: "conf", ...(air ? { useSMCrypto: String(chain.crypto === "sm") } : {}) },
    network: { ...(air ? { messageTimeout: "10000", defaultGroup: chain.groupId } : {}), peers },
    account: {
      keyStoreDir: "account",
      accountFileFormat: "pem",
      ...(accountFile === undefined ? {} : { accountFilePath: accountFile }),
    },
    threadPool: air ? {} : { maxBlockingQueueSize: "102400" },
  };
  const line = ([key, value]: [string, unknown]) =>
    `${key} = ${JSON.stringify(value).replaceAll('","', '", "')}\n`;
  return Object.entries(sections)
    .map(([name, keys]) => `[${name}]\n${Object.entries(keys).map(line).join("")}`)
    .join("\n");
}

function readme(chain: Chain, agency: string, admin: AdminAccount | undefined): string {
  const [sdk, root, group] = isAir(chain)
    ? ["3.8.0", "org.fisco.bcos.sdk.v3", ""]
    : ["2.9.1", "org.fisco.bcos.sdk", chain.groupId];
  const account = admin
    ? `Anyone with \`${adminPath}\` can act as the admin account ${admin.address}, which can remove sealers. Do not give it to an application.`
    : "The SDK signs with a new random account. To use your own, set `accountFilePath` under `[account]` in `config.toml`.";
  const curve =
    !isAir(chain) && chain.sdkCertificate === "ec"
      ? "\nThe certificate uses the curve secp256k1, which Java 16 removed. See docs/networks/fisco-2.9.md for the Java options.\n"
      : "";
  return `# Agency ${agency}, group ${chain.groupId} of a FISCO BCOS ${chain.version} chain

Anyone with \`${tlsPath(chain, "sdk.key")}\` can connect to the chain as ${agency}. Keep it secret.

${account}

## Java SDK

The paths in \`config.toml\` are relative to the working directory or the class path. Save this as \`Hello.java\` in this directory:

\`\`\`java
import ${root}.BcosSDK;
import ${root}.client.Client;

public class Hello {
  public static void main(String[] arguments) {
    Client client = BcosSDK.build("config.toml").getClient(${group});
    System.out.println("height " + client.getBlockNumber().getBlockNumber());
    System.out.println("account " + client.getCryptoSuite().getCryptoKeyPair().getAddress());
    System.exit(0);
  }
}
\`\`\`

Put the Maven artifact \`org.fisco-bcos.java-sdk:fisco-bcos-java-sdk:${sdk}\` and its dependencies in \`lib/\`, then run:

\`\`\`sh
javac -proc:none -cp 'lib/*' Hello.java && java -cp '.:lib/*' Hello
\`\`\`
${curve}
## Console

Use a console of the same major version as the chain.

\`\`\`sh
cp config.toml conf/* CONSOLE/conf/
cd CONSOLE && ./start.sh ${chain.groupId}
\`\`\`
`;
}
