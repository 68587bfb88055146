import type { BuildType, ChaincodeSettings } from "../../../config/fabric/schema.js";
import type { Path } from "../../../config/findings.js";
import { type RequiredImage, referenced } from "../../rules/rule.js";

/** The default base images, by their names in `images.references`. */
const baseImages = {
  "base-go": "library/golang:1.25",
  "base-node": "library/node:22-bookworm-slim",
  "base-maven": "library/maven:3.9-eclipse-temurin-21",
  "base-gradle": "library/gradle:9-jdk21",
  "base-jre": "library/eclipse-temurin:21-jre",
} as const;

/** A built-in way to build a chaincode. Changing one redeploys every chaincode that uses it. */
interface Recipe {
  readonly dockerfile: string;
  readonly bases: Readonly<Record<string, keyof typeof baseImages>>;
  /** Local build output, which must not make the image depend on the operator's machine. */
  readonly ignore: readonly string[];
  /** Minimum default memory limit. The tiers are sized for Go. */
  readonly memoryMiB: number;
}

/*
 * The Dockerfiles work with both BuildKit and the legacy builder, so they use no cache mounts. The Go one compiles
 * Fabric's libraries before it copies the source, so that an edit reuses that layer.
 */
const go = `ARG BUILDER
FROM $BUILDER AS modules
COPY . /src
RUN mkdir /modules && cd /src && if [ ! -d vendor ]; then cp go.mod go.sum /modules; fi

FROM $BUILDER AS build
ARG GOPROXY
ARG GONOSUMDB
ARG GOFLAGS
ENV CGO_ENABLED=0
WORKDIR /src
COPY --from=modules /modules ./
RUN for api in contract-api:contractapi chaincode:shim; do \\
      module=$(grep -so "github.com/hyperledger/fabric-\${api%:*}-go[/v0-9]*" go.mod | head -n 1); \\
      [ -z "$module" ] || go build -trimpath "$module/\${api#*:}" || true; \\
    done
COPY . .
RUN [ "$(go list -f '{{.Name}}' .)" = main ] || { echo "the directory has no main package; use your own Dockerfile"; exit 1; }
RUN go build -trimpath -tags timetzdata -ldflags "-s -w" -o /chaincode .

FROM scratch
COPY --from=build /chaincode /chaincode
USER 65532
ENTRYPOINT ["/chaincode"]
`;

const node = `ARG BUILDER
FROM $BUILDER AS build
ARG NPM_CONFIG_REGISTRY
WORKDIR /src
COPY . .
RUN if [ -f package-lock.json ] || [ -f npm-shrinkwrap.json ]; then npm ci --no-audit; else npm install --no-audit; fi
RUN npm run build --if-present && npm prune --omit=dev --no-audit && rm -f .npmrc
RUN [ -x node_modules/.bin/fabric-chaincode-node ] || { echo "package.json must list fabric-shim in dependencies"; exit 1; }

FROM $BUILDER
WORKDIR /chaincode
COPY --from=build /src ./
USER 65532
CMD ["sh", "-c", "exec node_modules/.bin/fabric-chaincode-node server --chaincode-address=$CHAINCODE_SERVER_ADDRESS --chaincode-id=$CHAINCODE_ID"]
`;

/** The largest jar is the one that contains the dependencies. */
const java = (command: string, output: string) => `ARG BUILDER
ARG RUNTIME
FROM $BUILDER AS build
WORKDIR /src
COPY . .
RUN ${command}
RUN cp "$(ls -S ${output}/*.jar */${output}/*.jar 2>/dev/null | head -n 1)" /chaincode.jar

FROM $RUNTIME
COPY --from=build /chaincode.jar /chaincode.jar
USER 65532
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=50", "-jar", "/chaincode.jar"]
`;

const recipes: Readonly<Record<BuildType, Recipe>> = {
  go: { dockerfile: go, bases: { BUILDER: "base-go" }, ignore: [], memoryMiB: 0 },
  node: {
    dockerfile: node,
    bases: { BUILDER: "base-node" },
    ignore: ["**/node_modules", "dist", "coverage", ".nyc_output"],
    memoryMiB: 256,
  },
  maven: {
    dockerfile: java("mvn --batch-mode --no-transfer-progress -Dmaven.test.skip=true package", "target"),
    bases: { BUILDER: "base-maven", RUNTIME: "base-jre" },
    ignore: ["target", "*/target"],
    memoryMiB: 512,
  },
  gradle: {
    dockerfile: java("gradle --no-daemon shadowJar", "build/libs"),
    bases: { BUILDER: "base-gradle", RUNTIME: "base-jre" },
    ignore: ["build", "*/build", ".gradle"],
    memoryMiB: 512,
  },
};

/** Local files, and files that may hold secrets. Images reach the servers of every organisation. */
const alwaysIgnored = [".git", ".idea", ".vscode", "**/.DS_Store", "**/.env"];

/** A chaincode with its place in the stack file. */
export interface NamedChaincode {
  readonly channel: string;
  readonly name: string;
  /** Whether it is the definition under `next`. */
  readonly isNext?: boolean;
}

/** Returns the name of a chaincode's image in the catalogue. */
export function chaincodeImage(
  { channel, name, isNext }: NamedChaincode,
  { image }: ChaincodeSettings,
): string {
  return image ?? `${name}${isNext ? ".next" : ""}.${channel}`;
}

function recipeOf({ build }: ChaincodeSettings): Recipe | undefined {
  return build?.type === undefined || build.dockerfile !== undefined ? undefined : recipes[build.type];
}

/** Returns the minimum default memory limit of a chaincode's containers. */
export function minimumMemoryMiB(settings: ChaincodeSettings): number {
  return recipeOf(settings)?.memoryMiB ?? 0;
}

/** Returns a chaincode's image, and the base images of its build. */
export function chaincodeImages(chaincode: NamedChaincode, settings: ChaincodeSettings): RequiredImage[] {
  const { image, path: directory, build } = settings;
  const at = (key: string): Path => [
    "fabric",
    "channels",
    chaincode.channel,
    "chaincodes",
    chaincode.name,
    ...(chaincode.isNext ? ["next"] : []),
    key,
  ];
  const own = { name: chaincodeImage(chaincode, settings), byContent: true } as const;
  if (image !== undefined) return [{ ...own, path: at("image") }];
  if (directory === undefined) return [];
  const { dockerfile: text = "", bases = {}, ignore = [] } = recipeOf(settings) ?? {};
  const { dockerfile: file, args = {}, network, server, repository, architecture = "amd64" } = build ?? {};
  const context = {
    directory,
    dockerfile: file === undefined ? { text } : { file },
    ignore: [...alwaysIgnored, ...ignore],
    // The indexes are part of the package, so they must be part of the build's identity.
    include: ["META-INF"],
  };
  return [
    { ...own, path: at("path"), build: { context, bases, args, network, server, repository, architecture } },
    ...Object.values(bases).map((name) => referenced(name, { image: baseImages[name] })),
  ];
}

/** A file of a chaincode's package, as it is in the source. */
export interface IndexFile {
  /** Starts with `META-INF/statedb/`. */
  readonly name: string;
  readonly content: Uint8Array;
}

declare module "../../context.js" {
  interface Packages {
    /** The index files in the sources of chaincodes, by image name. */
    readonly chaincodeIndexes?: Readonly<Record<string, readonly IndexFile[]>>;
  }
}
