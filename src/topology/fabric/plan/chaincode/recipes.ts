/**
 * The built-in Dockerfiles. Each one fetches the dependencies before it copies the source, so that an edit reuses those
 * layers. They use no cache mounts, which the legacy builder lacks. Changing one redeploys every chaincode that uses it.
 */

import { posix } from "node:path";
import {
  type BuildUnit,
  type DetectedSource,
  defaultToolchain,
} from "../../../../config/fabric/source/types.js";
import { quote } from "../../../../runtime/ssh/quote.js";
import { groupedBy } from "../../../plan/services-on.js";

/** A base image, with its name in `images.references`. */
interface Base {
  readonly name: string;
  readonly image: string;
  readonly version: string;
}

interface Recipe {
  readonly dockerfile: string;
  /** By the build argument that receives the reference. */
  readonly bases: Readonly<Record<string, Base>>;
}

/** A stack may need several versions of a tool, so the name includes any but the default. */
function base(tool: string, image: string, version: string | number, usual: string | number): Base {
  const name = version === usual ? `base-${tool}` : `base-${tool}-${version}`.replace(".", "-");
  return { name, image: `library/${image}`, version: String(version) };
}

/** Returns the Dockerfile and the base images for a source. */
export function recipeFor(source: DetectedSource): Recipe {
  const usual = defaultToolchain;
  if (source.type === "go")
    return {
      dockerfile: go(source) + modeOf(source),
      bases: { BUILDER: base("go", `golang:${source.go}`, source.go, usual.go) },
    };
  if (source.type === "node") {
    // Only `slim` exists for every release.
    const image = `node:${source.node}-${source.node === usual.node ? "bookworm-" : ""}slim`;
    return {
      dockerfile: node(source, source.start) + modeOf(source),
      bases: { BUILDER: base("node", image, source.node, usual.node) },
    };
  }
  const RUNTIME = base("jre", `eclipse-temurin:${source.java}-jre`, source.java, usual.java);
  if (source.type === "maven")
    return {
      dockerfile: java(source, "mvn --batch-mode -Dmaven.test.skip=true package", "target"),
      bases: {
        BUILDER: base(
          "maven",
          `maven:${usual.maven}-eclipse-temurin-${source.java}`,
          source.java,
          usual.java,
        ),
        RUNTIME,
      },
    };
  const tag = `${source.gradle}-jdk${source.java}`;
  return {
    // The image declares the default user home as a volume, whose content a layer does not keep.
    dockerfile: java(source, "gradle --no-daemon --gradle-user-home /gradle shadowJar", "build/libs"),
    bases: { BUILDER: base("gradle", `gradle:${tag}`, tag, `${usual.gradle}-jdk${usual.java}`), RUNTIME },
  };
}

const modeOf = ({ serverMode }: { readonly serverMode?: string | undefined }) =>
  serverMode ? `ENV ${serverMode}\n` : "";

const inImage = (...path: string[]) => posix.join("/src", ...path);

/** COPY, ENV and WORKDIR expand variables and remove quotes like a shell, also in the JSON form. */
const inQuotes = (path: string) => path.replace(/[$"\\]/g, "\\$&");
const literal = (path: string) => (/[$"'\\]|\s$/.test(path) ? `"${inQuotes(path)}"` : path);

/** Sources are also patterns of Go's `filepath.Match`. */
function copyTo(target: string, sources: readonly string[]): string {
  const patterns = sources.map((path) => path.replace(/[*?[\\]/g, "[\\$&]"));
  return `COPY ${JSON.stringify([...patterns, target].map(literal))}`;
}

const manifestsOf = ({ units }: DetectedSource) => units.flatMap(({ manifests }) => manifests);

/** Each instruction costs time, so files share one. A name without a dot may be a directory, which needs its own. */
function copy(manifests: readonly string[]): string {
  const targetOf = (path: string) =>
    posix.basename(path).includes(".") ? inImage(posix.dirname(path), "/") : inImage(path);
  return [...groupedBy(manifests, targetOf)].map(([target, paths]) => copyTo(target, paths)).join("\n");
}

const runIn = (directory: string, command: string) => `RUN cd ${quote(inImage(directory))} && ${command}`;

/**
 * The stage `imports` lists the packages that are not part of the source. They are compiled again only if that list changes.
 * With GOTOOLCHAIN=auto, a module may require a later patch release than the pinned image has.
 * The image gets /tmp, and the builder's root certificates from where Debian and Alpine, or Red Hat, keep them.
 */
function go(source: DetectedSource): string {
  const args = "ARG GOPROXY GONOSUMDB GOFLAGS";
  const isVendored = manifestsOf(source).some((path) => posix.basename(path) === "vendor");
  // By default, Go ignores the vendor directory of a module that declares a version before 1.14.
  const flags = `-trimpath -tags timetzdata${isVendored ? " -mod=vendor" : ""}`;
  return `ARG BUILDER
FROM $BUILDER AS modules
${args}
ENV CGO_ENABLED=0 GOTOOLCHAIN=auto
${copy(manifestsOf(source))}
WORKDIR ${literal(inImage(source.main))}
RUN go ${isVendored ? "version" : "mod download"}

FROM modules AS imports
${args}
COPY . /src
RUN go list ${flags} -deps -f '{{if or .Standard (not .Module.Main)}}{{.ImportPath}}{{end}}' . >/imports && sort -o /imports /imports

FROM modules AS build
${args}
COPY --from=imports /imports /imports
RUN go build ${flags} -v $(GOPROXY=off go list ${flags} -e -f '{{if not (or .Error .DepsErrors)}}{{.ImportPath}}{{end}}' $(cat /imports))
COPY . /src
RUN go build ${flags} -v -ldflags "-s -w" -o /chaincode .

FROM $BUILDER AS runtime
RUN mkdir -p /runtime/etc/ssl/certs && mkdir -m 1777 /runtime/tmp && cd /runtime/etc/ssl/certs && \\
    { cp /etc/ssl/certs/ca-certificates.crt . || cp /etc/pki/tls/certs/ca-bundle.crt ca-certificates.crt; }

FROM scratch
COPY --from=runtime /runtime /
COPY --from=build /chaincode /chaincode
USER 65532
ENTRYPOINT ["/chaincode"]
`;
}

/** Returns the command that installs the locked dependencies, without running their install scripts. */
function installCommand({ packageManager, directory, modules }: BuildUnit): string {
  if (packageManager === undefined || packageManager === "npm")
    return `npm ${packageManager ? "ci" : "install"} --ignore-scripts --no-audit`;
  const using = (tool: string) => `npm install --global --force --prefix /tools ${tool} &&`;
  if (packageManager.startsWith("pnpm"))
    return `${using(packageManager)} pnpm install --frozen-lockfile --ignore-scripts`;
  if (packageManager.startsWith("yarn@1."))
    return `${using(packageManager)} yarn install --frozen-lockfile --ignore-scripts --ignore-engines`;
  // Yarn removes the packages of a workspace that are not shipped from the lock file.
  const immutable = modules.every((one) => one.directory === directory) ? " --immutable" : "";
  return `${using(packageManager.replace("yarn", "@yarnpkg/cli-dist"))} yarn install --mode=skip-build${immutable}`;
}

function nodeUnit(unit: BuildUnit): string {
  const tool = unit.packageManager?.replace(/@.*/, "") ?? "npm";
  return [
    copy(unit.manifests),
    runIn(unit.directory, installCommand(unit)),
    ...unit.modules.flatMap(({ directory, scripts = [] }) => [
      copyTo(inImage(directory), [directory]),
      ...scripts.map((script) => runIn(directory, `${tool} run ${script}`)),
    ]),
  ].join("\n");
}

const contractServer =
  "fabric-chaincode-node server --chaincode-address=$CHAINCODE_SERVER_ADDRESS --chaincode-id=$CHAINCODE_ID";

/** Yarn and pnpm keep the development dependencies. They prune by installing again, which would undo `postinstall`. */
function node({ units, main }: DetectedSource, start: string | undefined): string {
  const { directory = ".", packageManager = "npm" } = units.at(-1) ?? {};
  const prune =
    packageManager === "npm" ? "npm prune --omit=dev --ignore-scripts --no-audit --prefer-offline && " : "";
  return `ARG BUILDER
FROM $BUILDER AS build
ARG NPM_CONFIG_REGISTRY YARN_NPM_REGISTRY_SERVER
ENV PATH=/tools/bin:$PATH YARN_NODE_LINKER=node-modules
${units.map(nodeUnit).join("\n")}
${runIn(directory, `${prune}find /src -type f '(' -name .npmrc -o -name '.yarnrc*' ')' -exec rm {} ';'`)}

FROM $BUILDER
ENV PATH="${[main, directory].map((one) => inQuotes(inImage(one, "node_modules/.bin"))).join(":")}:$PATH"
WORKDIR ${literal(inImage(main))}
USER 65532
CMD ${JSON.stringify(["sh", "-c", start?.replace(/^node [^;&|]*$/, "exec $&") ?? `exec ${contractServer}`])}
COPY --from=build /src /src
`;
}

/**
 * Building an empty class fetches the plugins and libraries. That may fail for a build that needs its sources, which
 * then fetches the rest. Fabric's convention is chaincode.jar; otherwise, the largest jar has the dependencies.
 *
 * Many builds do not merge their libraries' service files, which loses gRPC's default providers. The shim then listens, but
 * never registers ("Address types of NameResolver 'unix' … not supported by transport"). /grpc declares them again.
 */
function java(source: DetectedSource, command: string, output: string): string {
  const jars = (name: string) => `find . -path '*/${output}/${name}' -exec ls -S {} +`;
  return `ARG BUILDER
ARG RUNTIME
FROM $BUILDER AS build
${copy(manifestsOf(source))}
WORKDIR ${literal(inImage(source.main))}
RUN mkdir -p src/main/java && echo 'class Empty {}' >src/main/java/Empty.java && ${command}; cd / && rm -rf /src
COPY . /src
RUN ${command}
RUN cp "$({ ${jars("chaincode.jar")}; ${jars("*.jar")}; } | head -n 1)" /chaincode.jar
RUN mkdir -p /grpc/META-INF/services && cd /grpc/META-INF/services && \\
    echo io.grpc.internal.DnsNameResolverProvider >io.grpc.NameResolverProvider && \\
    echo io.grpc.internal.PickFirstLoadBalancerProvider >io.grpc.LoadBalancerProvider

FROM $RUNTIME
COPY --from=build /grpc /grpc
COPY --from=build /chaincode.jar /chaincode.jar
USER 65532
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=50", "-Xbootclasspath/a:/grpc", "-jar", "/chaincode.jar"]
`;
}
