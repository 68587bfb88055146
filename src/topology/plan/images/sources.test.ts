import { expect, test } from "vitest";
import { storedResource, storedStatus } from "../../../../test/support/state/stored.js";
import { wefeChain } from "../../../../test/support/topology/fisco/chain.js";
import { settingsWith, stackWith } from "../../../../test/support/topology/rules/stack.js";
import { settingsOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import type { LockedImage } from "../../../config/image-lock.js";
import { loadStack } from "../../../config/load.js";
import { settingsOutput, settingsType } from "../../../state/settings.js";
import { checkStack } from "../../rules/check.js";
import { lockFindings } from "../../rules/images.js";
import { updateRefusals } from "../../rules/updates.js";
import { digestOf } from "./manifest.js";
import { withoutLockedTags, withResolvedImages } from "./sources.js";

const digest = digestOf("an image");
const chaincode = "fabric.channels.mychannel.chaincodes.mycc.image";
const own = `registry.bank.internal/own@${digest}`;
const lockOf = (images: Record<string, Partial<LockedImage>>) => ({
  file: "images.lock",
  images: new Map(
    Object.entries(images).map(([name, one]) => [
      name,
      {
        requested: "2.5",
        image: "docker.io/hyperledger/fabric-peer:2.5.9",
        digest,
        architectures: ["amd64"],
        ...one,
      },
    ]),
  ),
});

/** Validates the reference network with published images and its own chaincode image. */
function check(changes: Record<string, unknown>, imageLock = lockOf({})) {
  const loaded = loadStack(stackWith({ images: undefined, [chaincode]: own, ...changes }), {
    stack: "test",
    directory: "/",
  });
  const { findings, valid } = checkStack({
    ...loaded,
    settings: loaded.settings && { ...loaded.settings, imageLock },
  });
  const errors = findings
    .filter(({ severity }) => severity === "error")
    .map(({ path, rule }) => `${path} ${rule}`);
  return { findings, errors, valid, peer: valid?.settings.images.references["fabric-peer"] };
}

test("a stack without image settings uses the published images", () => {
  const { valid } = check({ "fabric.organizations.Org5.stateDatabase": "couchdb" });
  expect({ ...valid?.settings.images.references }).toEqual({
    couchdb: "docker.io/library/couchdb:3.4.3",
    "fabric-kafka": "docker.io/apache/kafka:3.9.1",
    "fabric-orderer": "docker.io/hyperledger/fabric-orderer:2.5.16",
    "fabric-peer": "docker.io/hyperledger/fabric-peer:2.5.16",
    "fabric-zookeeper": "docker.io/library/zookeeper:3.8.6",
    [own]: own,
  });
  const chain = settingsOf(wefeStack({}, { images: { registry: { server: "u1" } }, fisco: wefeChain }));
  expect({ ...withResolvedImages(chain).images.references }).toEqual({
    "base-ubuntu": "docker.io/library/ubuntu:24.04",
    registry: "docker.io/library/registry:3.1.1",
  });
});

const raft = { "fabric.ordering.type": "etcdraft", "fabric.ordering.tls": undefined };
test.each([
  { version: "2.4", tag: "2.4.9", minor: "2.4" },
  { version: "2.5.12", tag: "2.5.12", minor: "2.5" },
  { version: "3.1", tag: "3.1.5", minor: "3.1" },
])("version $version selects the tag $tag, and is planned as $minor", ({ version, tag, minor }) => {
  const { peer, valid } = check({ ...raft, "fabric.version": version });
  expect([peer, valid?.plan.networks.fabric?.version]).toEqual([
    `docker.io/hyperledger/fabric-peer:${tag}`,
    minor,
  ]);
});

test.each([
  { images: { mirror: "m.internal:8443/hub" }, peer: "m.internal:8443/hub/hyperledger/fabric-peer:2.5.16" },
  { images: { archives: "images" }, peer: undefined },
  { images: { archives: "images", mirror: "docker.io" }, peer: "docker.io/hyperledger/fabric-peer:2.5.16" },
  { images: { mirror: "m.internal", references: { "fabric-peer": own } }, peer: own },
])("a reference wins over the mirror, and the mirror over archives: $images", ({ images, peer }) => {
  expect(check({ images })).toMatchObject({ errors: [], peer });
});

test.each([
  {
    why: "the default tag has changed",
    change: {},
    peer: `docker.io/hyperledger/fabric-peer:2.5.9@${digest}`,
  },
  {
    why: "the mirror has changed",
    change: { images: { mirror: "m.internal" } },
    peer: `m.internal/hyperledger/fabric-peer:2.5.9@${digest}`,
  },
  {
    why: "the version has changed",
    change: { "fabric.version": "2.5.12" },
    peer: "docker.io/hyperledger/fabric-peer:2.5.12",
  },
  {
    why: "a reference was added",
    change: { images: { references: { "fabric-peer": "r.internal/p:1" } } },
    peer: "r.internal/p:1",
  },
])("a lock entry applies until the stack file asks for another image: $why", ({ change, peer }) => {
  expect(check(change, lockOf({ "fabric-peer": {} })).peer).toBe(peer);
});

test.each([
  { image: "other.internal/hyperledger/fabric-peer:2.5.9", reference: undefined },
  { image: "docker.io/other/fabric-peer:2.5.9", reference: undefined },
  { image: "other.internal/p:1", reference: "r.internal/p:1" },
])("a lock entry cannot select another repository: $image", ({ image, reference }) => {
  const change = reference === undefined ? {} : { images: { references: { "fabric-peer": reference } } };
  const lock = lockOf({ "fabric-peer": { image, requested: reference ?? "2.5" } });
  expect(check(change, lock).peer).toBe(reference ?? "docker.io/hyperledger/fabric-peer:2.5.16");
});

test.each([
  { tier: "trial", entry: {}, message: "by digest, so their content is not verified", blocks: [] },
  { tier: "economy", entry: {}, message: "so pulumi up refuses the stack", blocks: ["error"] },
  {
    tier: "production",
    entry: { "fabric-peer": { requested: "2.4" } },
    message: "have changed since they were pinned in images.lock",
    blocks: ["error"],
  },
])(
  "unpinned images give one warning, and block a deployment outside the trial tier: $tier",
  ({ tier, entry, message, blocks }) => {
    const imageLock = lockOf(entry);
    expect(check({ tier }, imageLock).findings.filter(({ path }) => path.startsWith("images"))).toMatchObject(
      [{ rule: "image-unpinned", severity: "warning", message: expect.stringContaining(message) }],
    );
    const settings = { ...settingsWith({ tier, images: undefined, accept: ["image-unpinned"] }), imageLock };
    expect(lockFindings(settings).map(({ severity }) => severity)).toEqual(blocks);
  },
);

const peerIs = (reference: string) => ({ images: { references: { "fabric-peer": reference } } });
const placeholder = "images.references.fabric-peer image-placeholder";
test.each([
  { change: peerIs(`registry.example.com/peer@${digest}`), error: placeholder },
  { change: peerIs("harbor.example:8443/peer:1"), error: placeholder },
  { change: peerIs(`r.internal/peer@sha256:${"0".repeat(64)}`), error: placeholder },
  { change: peerIs(`r.internal/peer@sha256:${"0123456789abcdef".repeat(4)}`), error: placeholder },
  {
    change: peerIs("r.internal/peer@sha256:c75063072e25beed5b45a2c0dae9aa6c3f5f7055cd5a0412052a30560edeb706"),
    error: placeholder,
  },
  { change: peerIs("myexample.com/example.com:1"), error: undefined },
  { change: { [chaincode]: "example.org/mycc:1" }, error: `${chaincode} image-placeholder` },
  { change: { images: { mirror: "mirror.example.net/hub" } }, error: "images.mirror image-placeholder" },
  { change: { images: { mirrorCaFile: "ca.pem" } }, error: "images.mirrorCaFile mirror-ca" },
  { change: { "fabric.version": "2.4.0" }, error: "fabric.version unsupported" },
  {
    change: { "fabric.version": "2.5.12", ...peerIs("r.internal/fabric-peer:2.5.9") },
    error: "images.references.fabric-peer image-version",
  },
  { change: { "fabric.version": "2.5.12", ...peerIs("r.internal/fabric-peer:2.5") }, error: undefined },
  {
    change: { "fabric.version": "2.4", "servers.p1.arch": "arm64" },
    error: "images.references.fabric-peer image-platform",
  },
  { change: { "fabric.version": "2.4", "servers.k1.arch": "arm64" }, error: undefined },
])("an image that cannot run gives one error: $change", ({ change, error }) => {
  expect(check(change).errors).toEqual(error === undefined ? [] : [error]);
});

test("a locked image must support the architecture of its servers", () => {
  expect(check({ "servers.p1.arch": "arm64" }).errors).toEqual([]);
  expect(check({ "servers.p1.arch": "arm64" }, lockOf({ "fabric-peer": {} })).errors).toEqual([
    "images.references.fabric-peer image-platform",
  ]);
});

test.each([
  { images: { references: { "fabric-pear": own } }, remedies: [expect.stringContaining("fabric-peer")] },
  { images: { references: { "fabric-peer": own } }, remedies: [] },
  { images: { archives: "archives", references: { couchdb: own } }, remedies: [] },
])("a misspelt reference does not silently select the published image: $images", ({ images, remedies }) => {
  const found = check({ images }).findings.filter(({ rule }) => rule === "reference-unused");
  expect(found.map(({ remedy }) => remedy)).toEqual(remedies);
});

test.each([
  { name: "fabric-pear", deployed: {}, accept: [], isRefused: true },
  { name: "fabric-peer", deployed: {}, accept: [], isRefused: false },
  { name: "prometheus", deployed: {}, accept: [], isRefused: false },
  { name: "fabric-pear", deployed: { "fabric-pear": own }, accept: [], isRefused: false },
  { name: "fabric-pear", deployed: {}, accept: ["reference-unused"], isRefused: false },
])(
  "an update with the reference $name, deployed $deployed and accepted $accept is refused: $isRefused",
  ({ name, deployed, accept, isRefused }) => {
    const changes = { images: { references: { [name]: own } }, accept };
    const valid = check(changes).valid ?? expect.unreachable();
    const gzip = settingsOutput({
      settings: { images: { references: deployed } },
      written: {},
      plan: valid.plan,
    });
    const status = storedStatus([storedResource(settingsType, "settings", { gzip })]);
    const refusals = updateRefusals({ ...valid, written: stackWith(changes), status });
    expect(refusals.some(({ rule }) => rule === "reference-unknown")).toBe(isRefused);
  },
);

test("a locked image is deployed by its digest alone, and a reference in the stack file as written", () => {
  const reference = `m.internal:8443/image:1@${digest}`;
  const settings = settingsWith({ images: { references: { mycc: reference } } });
  const images = ["fabric-peer", "mycc"].map((name) => ({
    kind: "reference" as const,
    name,
    reference,
    servers: [],
  }));
  expect(withoutLockedTags(images, { ...settings, imageLock: lockOf({ "fabric-peer": {} }) })).toMatchObject([
    { reference: `m.internal:8443/image@${digest}` },
    { reference },
  ]);
});
