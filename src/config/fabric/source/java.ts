import { basename, dirname, join } from "node:path";
import { inspectJavaProgram } from "./java-program.js";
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
    // The shim depends on Bouncy Castle, whose signature would keep the merged jar from starting.
    plugin: "maven-shade-plugin and a filter that excludes META-INF/*.SF from all artifacts",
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

const toolchainVersion = /(?:JavaLanguageVersion\.of|jvmToolchain)[\s('"]*(\d+)/g;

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
  const needsParent =
    tool.needsParent.test(script) || (type === "gradle" && inheritsVersions(tree, main, script));
  if (needsParent && captures(parent, /(?:<module>|['"]:?)([\w.-]+)(?=[<'"])/g).includes(basename(main)))
    throw new SourceError({
      message: "the directory is a module of a larger build",
      found: tree.show(main),
      allowed: "the root of the build",
      remedy: `set path to ${tree.show(dirname(main))}, move META-INF there, and name the chaincode's jar chaincode.jar`,
    });
  const findings = inspectJavaProgram(tree, modules, script);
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
  if (type === "maven") return { type, java, units, findings };
  return { type, ...gradleToolchain(tree, main, script, java), units, findings };
}

/** Checks whether a Gradle project takes a plugin's version or a version catalog from the root of its build. */
function inheritsVersions(tree: SourceTree, main: string, script: string): boolean {
  const own = ["settings.gradle", "settings.gradle.kts", "buildSrc", "gradle/libs.versions.toml"];
  const inherited =
    /^[ \t]*(kotlin\(|id[ ('"]+(?!org\.gradle)\w+\.)(?!.*\bversion\b)|(implementation|api|alias)[ (]+libs\./m;
  return inherited.test(script) && tree.present(main, ...own).length === 0;
}

/** Selects a Gradle that the build's plugins support, and a JDK on which it runs. @throws SourceError */
function gradleToolchain(tree: SourceTree, main: string, script: string, declared: number) {
  const wrapper = "gradle/wrapper/gradle-wrapper.properties";
  const exact = Math.max(0, ...captures(script, toolchainVersion).map(Number));
  const [gradle = gradleFor(script, exact)] = captures(
    tree.text(main, wrapper),
    /^distributionUrl.*gradle-(\d+\.\d+)/gm,
  );
  // A tag without a minor version is the latest one.
  const usable = javaReleases
    .filter((one) => byVersion(one.gradle, `${gradle}.99`) <= 0)
    .map(({ java }) => java)
    .filter((java) => java >= 17 || byVersion(gradle, "9") < 0);
  const java = usable.find((one) => one >= declared) ?? usable.at(-1);
  if (java === undefined)
    throw new SourceError({
      message: "this version of Gradle does not run on Java 11, which the shim needs",
      found: `Gradle ${gradle}`,
      allowed: "5.0 or later",
      remedy: `change the version in ${tree.show(join(main, wrapper))} to 5.6.4 or later`,
    });
  // Gradle uses no other version for a toolchain, and downloads one only with a resolver.
  if (exact > java || (exact > 0 && exact < java && !downloadsToolchain(script)))
    throw new SourceError({
      message: `the build needs a JDK that no image of Gradle ${gradle} has`,
      found: `the toolchain ${exact}`,
      allowed: usable.join(", "),
      remedy: `in the build file, change the toolchain's version to ${java}`,
    });
  return { gradle, java };
}

const downloadsToolchain = (script: string) => script.includes("foojay-resolver");

/**
 * Returns the version for a build without a wrapper. Under its former ID, the Shadow plugin fails with Gradle 9
 * (GradleUp/shadow#1585), and before version 8 also with Gradle 8 (GradleUp/shadow#820). Gradle 9 needs Java 17.
 */
function gradleFor(script: string, toolchain: number): string {
  const [shadow] = captures(
    script,
    /(?:johnrengelman\.shadow['")\s]+version[\s('"]+|gradle\.plugins:shadow:)(\d+)/g,
  );
  if (Number(shadow) < 7) return "6.9";
  if (shadow === "7") return "7.6";
  const needsOlderJava = toolchain > 0 && toolchain < 17 && !downloadsToolchain(script);
  return script.includes("johnrengelman") || needsOlderJava ? "8.14" : defaultToolchain.gradle;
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
