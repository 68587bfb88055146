import { mkdir, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { computeChecksum } from "../../../dev/tools/checksum.js";
import { fetchJars } from "../../../dev/tools/jars.js";
import { sm3 } from "../../../src/protocols/fisco/sm.js";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { type ProcessResult, run, tryRun } from "../../../src/runtime/process.js";

/** Returns the directory with the pom and the test programs of an SDK version. */
const toolsOf = (version: string) =>
  checkoutPath("dev", "tools", version.startsWith("2.") ? "fisco-sdk" : "fisco3-sdk");

/** The 3.x release that is tested. It supports the nodes 3.2 and 3.7. */
export const airSdkVersion = "3.8.0";

/**
 * JVM options by SDK certificate type. RSA needs none. Java 16 removed secp256k1, so Bouncy Castle reads those
 * certificates and OpenSSL handles TLS. SDK 2.9 and later use OpenSSL only if it is enabled explicitly.
 */
const javaOptions: Readonly<Record<"rsa" | "ec", readonly string[]>> = {
  rsa: [],
  ec: [
    `-Djava.security.properties=${join(toolsOf("2.x"), "secp256k1.security")}`,
    "-Dfisco.netty.enable.openssl.provider=true",
  ],
};

/** Reduces JIT and GC overhead for a short-lived process. */
const shortLived = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];

/** A call of a system contract, and the other fields of its transaction. */
export interface SignRequest {
  /** A method of the consensus or the committee contract, or `keccak256Hash`. */
  readonly method: string;
  /** The arguments. Bytes are given in hex. */
  readonly values: readonly (string | number | boolean)[];
  readonly chainId: string | number;
  readonly groupId: string | number;
  readonly blockLimit: number;
  /** A decimal number. */
  readonly nonce: string;
  /** Gas price and gas limit. Only 2.x has them. */
  readonly gas: number;
  /** 64 hex digits. */
  readonly privateKey: string;
  readonly crypto?: "sm" | undefined;
  /** The SDK's SM2 signatures are random, so it verifies this one and encodes it instead. */
  readonly signature?: string;
}

/** The ABI-encoded call, the signed transaction, its hash and its sender, in hex with `0x`. */
const signed = z.object({ input: z.string(), data: z.string(), hash: z.string(), from: z.string() });
/** HelloWorld's address, the results of `get` before and after `set`, and the block that holds `set`. */
const greeting = z.object({
  address: z.string(),
  before: z.string(),
  after: z.string(),
  blockNumber: z.int(),
});

/** One version of the FISCO BCOS Java SDK, with its test programs. */
export class FiscoSdk {
  readonly #classPath: string;
  readonly #jars: string;

  private constructor(classes: string, jars: string) {
    this.#classPath = `${classes}:${jars}/*`;
    this.#jars = jars;
  }

  /** Downloads the SDK and compiles the test programs. The result is cached by version and source checksum. */
  static async build(version: string): Promise<FiscoSdk> {
    await requireJava();
    const folder = toolsOf(version);
    const created = cachePath("fisco-sdk", `${version}-${(await computeChecksum([folder])).slice(0, 12)}`);
    const jars = join(created, "jars");
    const classes = join(created, "classes");
    await mkdir(created, { recursive: true });
    await fetchJars(join(folder, "pom.xml"), jars, () => undefined, { "sdk.version": version });
    if (!(await stat(classes).catch(() => undefined))) {
      const partial = `${classes}.partial`;
      await rm(partial, { recursive: true, force: true });
      // The SDK depends on Lombok, whose annotation processor fails on newer compilers.
      const options = ["-proc:none", "-d", partial, "-cp", `${jars}/*`];
      const sources = (await readdir(folder)).filter((name) => name.endsWith(".java"));
      await run(["javac", ...options, ...sources.map((name) => join(folder, name))], { timeoutSeconds: 120 });
      await run(["mv", partial, classes]);
    }
    return new FiscoSdk(classes, jars);
  }

  /**
   * 2.x only. Queries group 1 from a console directory, which holds `conf/config.toml` and the certificates it references.
   * @param contract the contract to look up in the Contract Name Service (CNS)
   */
  query(location: string, sdkCertificate: "rsa" | "ec", contract: string): Promise<ProcessResult> {
    const command = this.#java(javaOptions[sdkCertificate], "AskChain", "conf/config.toml", "1", contract);
    return tryRun(command, { cwd: location, timeoutSeconds: 300 });
  }

  /**
   * 3.x only. Deploys HelloWorld in the default group, and calls `get`, `set(text)` and `get`.
   * @param location a directory with `config.toml` and the certificates it references
   * @throws Error with the SDK's output if it cannot connect or a transaction fails
   */
  async useContract(location: string, text: string): Promise<z.infer<typeof greeting>> {
    const { abi, bytecode, smBytecode } = await compileHelloWorld();
    const isSm = (await readFile(join(location, "config.toml"), "utf8")).includes('useSMCrypto = "true"');
    const command = this.#java([], "UseContract", "config.toml", abi, isSm ? smBytecode : bytecode, text);
    return greeting.parse(lastLine(await run(command, { cwd: location, timeoutSeconds: 300 })));
  }

  /** 3.x only. Returns the command of `sm-proxy.py`, which serves SM TLS with a node's files and the SDK's own TLS code. */
  async smProxy(conf: string, targetPort: number): Promise<string[]> {
    const jar = (await readdir(this.#jars)).find((name) => name.startsWith("bcos-sdk-jni")) ?? "";
    return [
      "python3",
      join(toolsOf(airSdkVersion), "sm-proxy.py"),
      join(this.#jars, jar),
      conf,
      String(targetPort),
    ];
  }

  /** Encodes and signs transactions without a chain. */
  async sign(requests: readonly SignRequest[]): Promise<z.infer<typeof signed>[]> {
    const output = await run(this.#java([], "Sign"), {
      stdin: JSON.stringify(requests),
      timeoutSeconds: 300,
    });
    return z.array(signed).parse(lastLine(output));
  }

  #java(options: readonly string[], ...program: readonly string[]) {
    const quiet = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error";
    return ["java", ...shortLived, ...options, quiet, "-cp", this.#classPath, ...program] as const;
  }
}

/** Parses a program's result. The SDK's native library may print lines before it. */
function lastLine(output: string): unknown {
  return JSON.parse(output.trimEnd().split("\n").at(-1) ?? "");
}

async function compileHelloWorld(): Promise<Readonly<Record<"abi" | "bytecode" | "smBytecode", string>>> {
  const { default: solc } = await import("solc");
  const content = await readFile(join(toolsOf(airSdkVersion), "HelloWorld.sol"), "utf8");
  // The EVM of FISCO BCOS 3.2 lacks the instructions of later Ethereum releases.
  const settings = {
    evmVersion: "london",
    outputSelection: { "*": { "*": ["abi", "evm.bytecode.object", "evm.methodIdentifiers"] } },
  };
  const { contracts, errors } = JSON.parse(
    solc.compile(JSON.stringify({ language: "Solidity", sources: { source: { content } }, settings })),
  );
  if (!contracts) throw new Error(`HelloWorld.sol does not compile: ${JSON.stringify(errors)}`);
  const { abi, evm } = contracts.source.HelloWorld;
  // Upstream's SM compiler derives the function selectors with SM3. This contract has no other constant that is a hash.
  let smBytecode: string = evm.bytecode.object;
  for (const [signature, selector] of Object.entries<string>(evm.methodIdentifiers))
    smBytecode = smBytecode.replace(selector, sm3(Buffer.from(signature)).toString("hex", 0, 4));
  return { abi: JSON.stringify(abi), bytecode: evm.bytecode.object, smBytecode };
}

async function requireJava(): Promise<void> {
  for (const argv of [["mvn", "--version"] as const, ["javac", "-version"] as const])
    if ((await tryRun(argv)).code !== 0)
      throw new Error(`${argv[0]} does not run. Install Java and Maven with: npm run setup -- --only images`);
}
