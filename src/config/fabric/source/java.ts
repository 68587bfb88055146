import { basename, dirname, join } from "node:path";
import {
  byVersion,
  captures,
  type Inspected,
  readCode,
  SourceError,
  type SourceTree,
  withDependencies,
} from "./tree.js";
import { defaultToolchain } from "./types.js";

const tools = {
  maven: {
    roots: ["pom.xml"],
    manifests: /(^|\/)pom\.xml$|^\.mvn\//,
    shared: /<module>\s*(\.\.\/[^<\s]+)/g,
    needsParent: /<parent>/,
    // A parent from a repository may configure the plugin.
    bundles: /maven-(shade|assembly)-plugin|spring-boot-maven-plugin|<parent>/,
    plugin: "maven-shade-plugin",
  },
  gradle: {
    roots: ["settings.gradle", "settings.gradle.kts", "build.gradle", "build.gradle.kts"],
    manifests: /\.gradle(\.kts)?$|(^|\/)gradle\.(properties|lockfile)$|^(gradle|buildSrc)\//,
    shared: /(?:includeBuild|projectDir\s*=)[^'"\n]*['"](\.\.\/[^'"]+)/g,
    needsParent: /\bproject\(/,
    bundles: /shadow/i,
    plugin: "the plugin com.gradleup.shadow",
  },
};

/** Each LTS release of Java, with the first Gradle that runs on it (Gradle's compatibility matrix). The shim needs 11. */
const javaReleases = [
  { java: 11, gradle: "5" },
  { java: 17, gradle: "7.3" },
  { java: 21, gradle: "8.5" },
  { java: 25, gradle: "9.1" },
];

const javaVersion =
  /(?:<(?:maven\.compiler\.)?(?:release|source|target)>|<java\.version>|(?:source|target)Compatibility|JavaLanguageVersion\.of|jvmToolchain|options\.release(?:\.set)?)[\s=('"]*(?:JavaVersion\.VERSION_)?(?:1[._])?(\d+)/g;

/** Reads a Java chaincode. Build scripts are programs, so only their usual forms are recognised. @throws SourceError */
export function inspectJava(tree: SourceTree, main: string, type: keyof typeof tools): Inspected {
  const tool = tools[type];
  const modules = withDependencies(main, (module) =>
    tree
      .present(module, ...tool.roots)
      .flatMap((file) =>
        captures(readCode(file), tool.shared).map((path) => tree.shared(file, path, ...tool.roots)),
      ),
  );
  const manifests = modules.flatMap((one) => tree.files(one, tool.manifests));
  const script = withProperties(
    manifests
      .filter((file) => !file.endsWith(".jar"))
      .map(readCode)
      .join("\n"),
  );
  const parent = tool.roots.map((file) => readCode(join(dirname(main), file))).join("\n");
  if (
    tool.needsParent.test(script) &&
    captures(parent, /(?:<module>|['"]:?)([\w.-]+)(?=[<'"])/g).includes(basename(main))
  )
    throw new SourceError({
      message: "the directory is a module of a larger build",
      found: tree.show(main),
      allowed: "the root of the build",
      remedy: `set path to ${tree.show(dirname(main))}, move META-INF there, and name the chaincode's jar chaincode.jar`,
    });
  requireServer(tree, modules, script);
  if (!tool.bundles.test(script))
    throw new SourceError({
      message: "the build creates no jar that contains the dependencies",
      found: tree.show(main),
      allowed: "a build of an executable jar",
      remedy: `add ${tool.plugin}, with the main class org.hyperledger.fabric.contract.ContractRouter`,
    });
  const units = [{ directory: main, manifests, modules: modules.map((directory) => ({ directory })) }];
  const declared = Math.max(0, ...captures(script, javaVersion).map(Number)) || defaultToolchain.java;
  const java = javaReleases.find((one) => one.java >= declared)?.java ?? declared;
  if (type === "maven") return { type, java, units };

  const wrapper = "gradle/wrapper/gradle-wrapper.properties";
  // The Shadow plugin under its former ID fails with Gradle 9 (GradleUp/shadow#1585).
  const fallback = script.includes("johnrengelman") ? "8.14" : defaultToolchain.gradle;
  const [gradle = fallback] = captures(tree.text(main, wrapper), /^distributionUrl.*gradle-(\d+\.\d+)/gm);
  // A tag without a minor version is the latest one.
  const newest = javaReleases.findLast((one) => byVersion(one.gradle, `${gradle}.99`) <= 0)?.java;
  if (newest === undefined)
    throw new SourceError({
      message: "this version of Gradle does not run on Java 11, which the shim needs",
      found: `Gradle ${gradle}`,
      allowed: "5.0 or later",
      remedy: `change the version in ${tree.show(join(main, wrapper))} to 5.6.4 or later`,
    });
  const oldest = byVersion(gradle, "9") < 0 ? 11 : 17;
  return { type, gradle, java: Math.min(newest, Math.max(oldest, java)), units };
}

/** Replaces the references to Maven properties and Gradle variables that hold a version. */
function withProperties(script: string): string {
  const values = new Map(
    [...script.matchAll(/(?<![\w.-])([\w.-]+)(?:>|\s*=\s*['"]?)(\d[\w.+-]*)/g)].map(([, name, value]) => [
      name,
      value,
    ]),
  );
  return script.replace(/\$\{?([\w.-]+)\}?/g, (written, name) => values.get(name) ?? written);
}

function requireServer(tree: SourceTree, modules: readonly string[], script: string): void {
  const files = modules.flatMap((one) => tree.files(one, /^(?!(.*\/)?src\/test\/).*\.(java|kt)$/));
  const fileWith = (pattern: RegExp) => files.find((file) => pattern.test(readCode(file)));
  if (fileWith(/\bNettyChaincodeServer\b/)) return;
  // ContractRouter.main starts a server since 2.4.1 (fabric-chaincode-java, f9ada8f5).
  const [shim] = captures(
    script,
    /fabric-chaincode-shim(?::|<\/artifactId>\s*<version>|['"],\s*version\s*[:=]\s*['"])(\d[\d.+]*)/g,
  );
  if (shim && byVersion(shim.replace("+", "99"), "2.4.1") < 0)
    throw new SourceError({
      message: "this version of the shim does not start as a service",
      found: `fabric-chaincode-shim ${shim}`,
      allowed: "2.4.1 or later",
      remedy: "in the build file, change its version to 2.5.8, and the Java version to at least 11",
    });
  const client = fileWith(/\bextends\s+ChaincodeBase\b/);
  if (client && !script.includes("ContractRouter") && !fileWith(/\bContractRouter\b/))
    throw new SourceError({
      message: "the chaincode calls ChaincodeBase.start, which cannot run as a service",
      found: tree.show(client),
      allowed: "NettyChaincodeServer, or the contract API",
      remedy:
        "in main, declare `throws Exception`, and replace cc.start(args) with cc.processEnvironmentOptions(); org.hyperledger.fabric.metrics.Metrics.initialize(cc.getChaincodeConfig()); org.hyperledger.fabric.traces.Traces.initialize(cc.getChaincodeConfig()); new org.hyperledger.fabric.shim.NettyChaincodeServer(cc, cc.getChaincodeServerConfig()).start()",
    });
}
