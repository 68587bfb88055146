/** An input past each limit. A file is ten times too large, or as large as its size limit allows. */

import { appendFile, cp, mkdir, readFile, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { inputLimits } from "../../../src/files/limits.js";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";
import { writeLegacyArchive, writeTar } from "../../../test/support/artifacts/archives.js";
import { testCa } from "../../../test/support/test-ca.js";
import { fabricStack, fiscoStack, named, onKubernetes, wefeStack, writeProject } from "./stacks.js";

type LimitName = keyof typeof inputLimits;

export interface Refusal {
  readonly input: string;
  /** Default: `validate`. It must be refused before it contacts a server. */
  readonly command?: readonly string[];
  /** What the error must say. */
  readonly message: RegExp;
  write(folder: string): Promise<unknown>;
}

const small = fabricStack({});
const tenTimes = (limit: LimitName) => 10 * inputLimits[limit].most;

/** Repeats a text until it almost has the size of a limit. */
const filling = (limit: LimitName, text: string) =>
  text.repeat(Math.floor((inputLimits[limit].most - 8192) / text.length));

async function writeZeros(path: string, limit: LimitName): Promise<void> {
  await writeFile(path, "");
  await truncate(path, tenTimes(limit));
}

function withChaincode(chaincode: object) {
  const ch0 = { organizations: ["Org0"], chaincodes: { cc0: chaincode } };
  return { ...small, fabric: { ...small.fabric, channels: { ch0 } } };
}

const ofStackFile = (input: string, text: () => string, message: RegExp): Refusal => ({
  input,
  message,
  async write(folder) {
    await writeProject(folder, small);
    await appendFile(join(folder, "Pulumi.bench.yaml"), `  other:key: ${text()}\n`);
  },
});

const ofNetwork = (input: string, size: Parameters<typeof fabricStack>[0], message: RegExp): Refusal => ({
  input,
  message,
  write: (folder) => writeProject(folder, fabricStack(size)),
});

const ofBundle = (input: string, text: () => string, message: RegExp): Refusal => ({
  input,
  message,
  async write(folder) {
    const partners = { Other: { bundle: "bundle.json", fingerprint: sha256("") } };
    await writeProject(folder, { ...small, fabric: { ...small.fabric, partners } });
    await writeFile(join(folder, "bundle.json"), text());
  },
});

const ofCompose = (input: string, text: () => string, message: RegExp): Refusal => ({
  input,
  message,
  async write(folder) {
    const stack = await wefeStack(1, folder);
    await cp(checkoutPath("dev/lab/wefe-package/files"), join(folder, "package"), { recursive: true });
    await appendFile(join(folder, "package/redis/docker-compose.yml"), `\nx-large: ${text()}\n`);
    await run(["tar", "-cf", "wefe.tar", "-C", "package", "."], { cwd: folder });
    const pinned = { ...stack.wefe.package, sha256: sha256(await readFile(join(folder, "wefe.tar"))) };
    await writeProject(folder, { ...stack, wefe: { ...stack.wefe, package: pinned } });
  },
});

const ofArchive = (input: string, write: (path: string) => Promise<void>, message: RegExp): Refusal => ({
  input,
  command: ["plan"],
  message,
  async write(folder) {
    const images = { ...small.images, archives: "." };
    await writeProject(folder, { ...withChaincode({ image: "own" }), images });
    await write(join(folder, "own.tar"));
  },
});

const keys = (count: number) =>
  Object.keys(named("\n  k", count, String))
    .map((key) => `${key}: 1`)
    .join("");

const aliases = Array.from(
  { length: 9 },
  (_, level) => `&a${level} [${(level ? `*a${level - 1},` : "x,").repeat(9)}]`,
);

export const refusals: Readonly<Record<LimitName, readonly Refusal[]>> = {
  file: [
    ofStackFile("a stack file of 10 MiB", () => "x".repeat(tenTimes("file")), /larger than 1 MiB/),
    {
      input: "a collections file that never ends",
      message: /larger than 1 MiB/,
      write: (folder) =>
        writeProject(folder, withChaincode({ image: "basic", collectionsFile: "/dev/zero" })),
    },
  ],
  settings: [ofStackFile("1 MiB of settings", () => filling("file", "x"), /less than 128 KiB/)],
  caCertificates: [
    {
      input: "640 KiB of certificates",
      message: /more than 64 KiB/,
      async write(folder) {
        const { certificate } = await (await testCa()).issue("any");
        await writeFile(
          join(folder, "ca.pem"),
          certificate.repeat(tenTimes("caCertificates") / certificate.length),
        );
        const images = { ...small.images, mirror: "198.19.0.1:5000", mirrorCaFile: "ca.pem" };
        await writeProject(folder, { ...small, images });
      },
    },
  ],
  exchangedFile: [
    ofBundle("a bundle of 80 MiB", () => " ".repeat(tenTimes("exchangedFile")), /larger than 8 MiB/),
  ],
  packageText: [
    ofCompose("a Compose file of 40 MiB", () => "x".repeat(tenTimes("packageText")), /larger than 4 MiB/),
  ],
  kubeconfig: [
    {
      input: "a kubeconfig of 160 MiB",
      command: ["check"],
      message: /larger than 16 MiB/,
      async write(folder) {
        await writeProject(folder, onKubernetes(fabricStack({}, ["exporter"])));
        await writeZeros(join(folder, "kubeconfig"), "kubeconfig");
      },
    },
  ],
  imageIndex: [
    ofArchive(
      "a manifest of 40 MiB",
      (path) => writeTar(path, [{ name: "manifest.json", content: Buffer.alloc(tenTimes("imageIndex")) }]),
      /larger than 4 MiB/,
    ),
  ],
  imageConfiguration: [
    ofArchive(
      "an image configuration of 80 MiB",
      (path) => writeLegacyArchive(path, { layers: [], note: "x".repeat(tenTimes("imageConfiguration")) }),
      /larger than 8 MiB/,
    ),
  ],
  transientData: [
    {
      input: "1,000 MiB of transient data",
      command: ["chaincode", "query", "cc0", "get", "--transient", "transient.json"],
      message: /larger than 100 MiB/,
      async write(folder) {
        await writeProject(folder, small);
        await writeZeros(join(folder, "transient.json"), "transientData");
      },
    },
  ],
  buildContext: [
    {
      input: "a chaincode source of 5 GiB",
      command: ["plan"],
      message: /larger than 512 MiB/,
      async write(folder) {
        await writeProject(folder, withChaincode({ path: "source", build: { dockerfile: "Dockerfile" } }));
        await mkdir(join(folder, "source"));
        await writeFile(join(folder, "source/Dockerfile"), "FROM scratch\nCOPY . .\n");
        await writeZeros(join(folder, "source/large"), "buildContext");
      },
    },
  ],
  nesting: [
    ofStackFile("a stack file with 1 MiB of `[`", () => filling("file", "["), /nested too deeply/),
    ofStackFile(
      "a stack file with 1 MiB of `- `",
      () => `\n  ${filling("file", "- ")}`,
      /nested too deeply|too many values/,
    ),
    ofBundle("a bundle with 8 MiB of `[`", () => filling("exchangedFile", "["), /more than 32 levels/),
    ofCompose("a Compose file with 4 MiB of `[`", () => filling("packageText", "["), /nested too deeply/),
  ],
  policyNesting: [
    {
      input: "a policy with 30,000 nested gates",
      message: /more than 31 nested gates/,
      write: (folder) =>
        writeProject(folder, withChaincode({ image: "basic", policy: "OR(".repeat(30_000) })),
    },
  ],
  values: [
    ofStackFile("a stack file with 520,000 values", () => `[${filling("file", "1,")}]`, /too many values/),
    ofStackFile("aliases that expand to 9⁹ values", () => `[${aliases}]`, /too many values/),
  ],
  composeValues: [ofCompose("a Compose file with 300,000 keys", () => keys(300_000), /too many values/)],
  servers: [
    {
      input: "7,000 servers",
      message: /too many servers/,
      write(folder) {
        const all = Object.entries(fabricStack({ orderers: 7000 }).servers);
        const servers = all.map(([name, { address, hostKey }]) => [name, { address, hostKey }]);
        return writeProject(folder, { ...small, servers: Object.fromEntries(servers) });
      },
    },
  ],
  organizations: [
    ofNetwork("900 organisations", { organizations: 900, peers: 1 }, /too many organisations/),
    {
      input: "900 agencies",
      message: /too many agencies/,
      write: (folder) => writeProject(folder, fiscoStack(900)),
    },
    {
      input: "2,000 WeFe members",
      message: /too many members/,
      write: async (folder) => writeProject(folder, await wefeStack(2000, folder)),
    },
  ],
  nodes: [ofNetwork("4,000 peers", { peers: 2000 }, /too many nodes/)],
  users: [ofNetwork("40,000 users", { users: 40_000 }, /too many listed users/)],
  channels: [ofNetwork("5,000 channels", { channels: 5000, chaincodes: 0 }, /too many channels/)],
  memberships: [
    ofNetwork(
      "900 peers in 900 channels",
      { peers: 450, channels: 900, chaincodes: 0 },
      /too many channel memberships/,
    ),
  ],
  contracts: [ofNetwork("20,000 chaincodes", { chaincodes: 20_000 }, /too many chaincodes/)],
  contractContainers: [
    ofNetwork(
      "2,000 chaincodes on 900 peers",
      { peers: 450, chaincodes: 2000 },
      /too many chaincode containers/,
    ),
  ],
};
