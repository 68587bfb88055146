import { mkdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { computeChecksum } from "../../../dev/tools/checksum.js";
import { fetchJars } from "../../../dev/tools/jars.js";
import { cachePath, checkoutPath } from "../../../src/cli/checkout.js";
import { type ProcessResult, run, tryRun } from "../../../src/runtime/process.js";

const folder = checkoutPath("dev", "tools", "fisco-sdk");

/**
 * JVM options by SDK certificate type. RSA needs none. Java 16 removed secp256k1, so Bouncy Castle reads those
 * certificates and OpenSSL handles TLS. SDK 2.9 and later use OpenSSL only if it is enabled explicitly.
 */
const javaOptions: Readonly<Record<"rsa" | "ec", readonly string[]>> = {
  rsa: [],
  ec: [
    `-Djava.security.properties=${join(folder, "secp256k1.security")}`,
    "-Dfisco.netty.enable.openssl.provider=true",
  ],
};

/** Reduces JIT and GC overhead for a short-lived process. */
const shortLived = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];

/** One version of the FISCO BCOS Java SDK, with a test program that queries a chain. */
export class FiscoSdk {
  readonly #classPath: string;

  private constructor(classPath: string) {
    this.#classPath = classPath;
  }

  /** Downloads the SDK and compiles the test program. The result is cached by version and source checksum. */
  static async build(version: string): Promise<FiscoSdk> {
    await requireJava();
    const created = cachePath("fisco-sdk", `${version}-${(await computeChecksum([folder])).slice(0, 12)}`);
    const [jars, classes] = [join(created, "jars"), join(created, "classes")];
    await mkdir(created, { recursive: true });
    await fetchJars(join(folder, "pom.xml"), jars, () => undefined, { "sdk.version": version });
    if (!(await stat(classes).catch(() => undefined))) {
      const partial = `${classes}.partial`;
      await rm(partial, { recursive: true, force: true });
      // The SDK depends on Lombok, whose annotation processor fails on newer compilers.
      const options = ["-proc:none", "-d", partial, "-cp", `${jars}/*`];
      await run(["javac", ...options, join(folder, "AskChain.java")], { timeoutSeconds: 120 });
      await run(["mv", partial, classes]);
    }
    return new FiscoSdk(`${classes}:${jars}/*`);
  }

  /**
   * Queries group 1 from a console directory, which holds `conf/config.toml` and the certificates it references.
   * @param contract the contract to look up in the Contract Name Service (CNS)
   */
  query(place: string, sdkCertificate: "rsa" | "ec", contract: string): Promise<ProcessResult> {
    return tryRun(
      [
        "java",
        ...shortLived,
        ...javaOptions[sdkCertificate],
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
        ...["-cp", this.#classPath, "AskChain", "conf/config.toml", "1", contract],
      ],
      { cwd: place, timeoutSeconds: 300 },
    );
  }
}

async function requireJava(): Promise<void> {
  for (const argv of [["mvn", "--version"] as const, ["javac", "-version"] as const])
    if ((await tryRun(argv)).code !== 0)
      throw new Error(`${argv[0]} does not run. Install Java and Maven with: npm run setup -- --only images`);
}
