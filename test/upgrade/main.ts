/** `npm run fixture` deploys networks to simulated hosts, and saves their states under the version in package.json. */

import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";
import manifest from "../../package.json" with { type: "json" };
import { root } from "../../src/cli/checkout.js";
import type { StackInput } from "../../src/config/schema.js";
import { run } from "../../src/runtime/process.js";
import { sha256 } from "../../src/topology/formats/sha256.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { fixtureStack, fixtures } from "./stack.js";

const { servers, fabric } = generatedNetwork({ servers: 4, organizations: 1, channels: 1 });
/** The images are pinned, as a lock file does, so that other defaults change nothing. */
const common = (...images: string[]) =>
  ({
    tier: "trial",
    data: "keep",
    servers,
    images: {
      references: Object.fromEntries(
        images.map((name) => [name, `198.51.100.254:5000/${name}@sha256:${sha256(name)}`]),
      ),
    },
  }) as const;
const members = (role: string, ids: number[]) =>
  Object.fromEntries(ids.map((id) => [`${role}${id}`, { server: `s${id - 1}`, id }]));

const networks: Record<string, StackInput> = {
  raft: {
    ...common("fabric-orderer", "fabric-peer", "couchdb", "basic"),
    fabric: {
      ...fabric,
      organizations: {
        Org0: {
          domain: "org0.example.com",
          peers: { peer0: "s3" },
          anchors: ["peer0"],
          stateDatabase: "couchdb",
        },
      },
    },
  },
  kafka: {
    ...common("fabric-orderer", "fabric-peer", "fabric-kafka", "fabric-zookeeper"),
    fabric: {
      ...fabric,
      ordering: {
        type: "kafka",
        organization: fabric.ordering.organization,
        orderers: { orderer0: "s0" },
        zookeeper: members("zookeeper", [1, 2, 3]),
        kafka: members("kafka", [1, 2, 3, 4]),
      },
      channels: { ch0: { organizations: ["Org0"] } },
    },
  },
  fisco: {
    ...common("fisco-bcos-air"),
    fisco: {
      version: "3.16.4",
      agencies: { bank: { nodes: { node0: "s0", node1: "s1", node2: "s2", node3: "s3" } } },
    },
  },
};

/** Paths of this machine, and times. */
const omitted = ["sourcePosition", "stackTrace", "created", "modified"];

if (await run(["git", "tag", "--list", `v${manifest.version}`], { cwd: root }))
  throw new Error(
    `${manifest.version} is released, so its fixtures must not change. Raise the version in package.json`,
  );
const folder = join(fixtures, manifest.version);
await mkdir(folder, { recursive: true });
for (const [name, settings] of Object.entries(networks)) {
  const stack = await fixtureStack("2025-01-01");
  await stack.configure(settings);
  await stack.up();
  const state = JSON.parse(await stack.pulumi("stack", "export", "--show-secrets"));
  for (const resource of state.deployment.resources) for (const key of omitted) delete resource[key];
  const text = JSON.stringify(state);
  if (text.includes(`${root}/`)) throw new Error(`the state of ${name} contains the path of this checkout`);
  await writeFile(join(folder, `${name}.json.br`), brotliCompressSync(text));
  await copyFile(join(stack.folder, "Pulumi.sim.yaml"), join(folder, `${name}.yaml`));
  console.log(`${name}: ${state.deployment.resources.length} resources`);
}
