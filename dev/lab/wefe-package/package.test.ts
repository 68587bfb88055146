import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { extract } from "tar-stream";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import { filesUnder } from "../../tools/checksum.js";
import { imageArchive } from "../images/archive.js";
import { layerTar } from "../images/layer.js";
import { missing, parseProperties } from "../stubs/wefe/properties.js";
import { services } from "../stubs/wefe/services.js";
import { stores } from "../stubs/wefe/stores.js";
import { writeImages } from "./archive.js";
import { checksumLines, deployTar } from "./build.js";
import { packageTags } from "./tags.js";

const folder = checkoutPath("dev", "lab", "wefe-package", "files");
const compose = z.looseObject({
  services: z
    .record(z.string(), z.looseObject({ image: z.string(), ports: z.array(z.unknown()) }))
    .default({}),
});

async function composeServices() {
  const files = (await filesUnder(folder)).filter((file) => file.endsWith("docker-compose.yml"));
  const read = await Promise.all(
    files.map(async (file) =>
      compose.parse(parse(await readFile(join(folder, file), "utf8"), { merge: true })),
    ),
  );
  return read.flatMap(({ services }) => Object.entries(services));
}

test("the archive contains exactly the images that the Compose files and the FISCO BCOS chain use", async () => {
  const named = new Set((await composeServices()).map(([, { image }]) => image));
  const chain = [...(packageTags["fisco-bcos"] ?? []), ...(packageTags["fisco-console"] ?? [])];
  expect([...named, ...chain].sort()).toEqual(Object.values(packageTags).flat().sort());
});

test("the package has all services that WeFe documents, with unique published ports", async () => {
  const found = await composeServices();
  expect(found.map(([name]) => name).sort()).toEqual(
    [
      ..."nacos redis mysql mongo clickhouse iam-portal-web iam-web wefe-board-website wefe-serving-website".split(
        " ",
      ),
      ..."wefe-fusion-website wefe-manager-website welab-gateway welab-iam wefe-board-service".split(" "),
      ..."wefe-serving-service wefe-fusion-service wefe-manager-service wefe-union-service".split(" "),
      ..."wefe-blockchain-data-sync wefe-gateway wefe-flow".split(" "),
    ].sort(),
  );
  const ports = found.flatMap(([, service]) =>
    service.ports.map((port) => JSON.stringify(port).split(":")[0]),
  );
  expect(new Set(ports).size).toBe(ports.length);
});

test("each closed-source service's properties have the keys that its stub requires", async () => {
  for (const [name, { keys }] of Object.entries(services)) {
    const text = await readFile(join(folder, name, "config", "application.properties"), "utf8");
    expect([name, missing(parseProperties(text), keys)]).toEqual([name, []]);
  }
  expect(Object.keys(stores)).toEqual(["clickhouse", "nacos"]);
});

test("the deployment tar is reproducible and has the documented files at its root", async () => {
  const tar = await deployTar();
  expect(tar.equals(await deployTar())).toBe(true);
  const names = await namesIn(tar);
  for (const name of [
    "docker-compose.yml",
    ".archives/docker.daemon.json",
    "rundis-cli",
    "iam-portal-web/webapp.conf",
    "wefe-union-service/config/application.properties",
    "fisco/console/deployByCNS.init",
    "fisco/console/contracts/solidity/MemberContract.sol",
  ])
    expect(names).toContain(name);
});

test("the checksum file lists each file by its relative path", () => {
  const a = "a".repeat(64);
  const b = "b".repeat(64);
  const files = [
    { path: "/cache/wefe-package/deploy.tar", sha256: a },
    { path: "/cache/wefe-package/x86_64/allImages.tar", sha256: b },
  ];
  expect(checksumLines("/cache/wefe-package", files)).toBe(`${a}  deploy.tar\n${b}  x86_64/allImages.tar\n`);
});

test("a multi-image archive stores shared layers once and keeps all tags", async () => {
  const directory = await mkdtemp(join(tmpdir(), "wefe-images-"));
  const shared = await layerTar([{ kind: "file", path: "/shared", content: "x" }]);
  const files = await Promise.all(
    ["a", "b"].map(async (name) => {
      const own = await layerTar([{ kind: "file", path: `/${name}`, content: name }]);
      const { tar } = await imageArchive(`${name}:1`, "amd64", { env: [], labels: {} }, [shared, own]);
      await writeFile(join(directory, name), tar);
      return { file: join(directory, name), tags: [`fixture/${name}:1`, `fixture/${name}:2`] };
    }),
  );
  await writeImages(join(directory, "all"), files);
  await writeImages(join(directory, "again"), files);
  const bytes = await readFile(join(directory, "all"));
  expect(bytes.equals(await readFile(join(directory, "again")))).toBe(true);
  const names = await namesIn(bytes);
  expect(names.filter((name) => name.endsWith("layer.tar")).length).toBe(3);
  expect(names.filter((name) => name.endsWith(".json")).length).toBe(3);
  expect(bytes.toString("latin1")).toContain('"RepoTags":["fixture/b:1","fixture/b:2"]');
});

async function namesIn(tar: Buffer): Promise<string[]> {
  const names: string[] = [];
  const reader = extract();
  reader.on("entry", ({ name }, stream, next) => {
    names.push(name);
    stream.on("end", next);
    stream.resume();
  });
  const done = new Promise<void>((resolve) => reader.on("finish", () => resolve()));
  reader.end(tar);
  await done;
  return names;
}
