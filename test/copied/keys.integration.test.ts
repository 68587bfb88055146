/** Compares each list of another program's keys with that program. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { peer } from "@hyperledger/fabric-protos";
import { describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { jarFolder } from "../../dev/lab/images/java.js";
import { ensureCondaPackages } from "../../dev/tools/conda.js";
import { composeKeys } from "../../src/artifacts/wefe/compose/keys.js";
import { knownCapabilities } from "../../src/protocols/fabric/blocks/channel-groups.js";
import { causes } from "../../src/protocols/fabric/browser/conflict.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { recommendedAlgorithms } from "../../src/runtime/ssh/connect.js";
import { channelAccess } from "../../src/topology/fabric/rules/channel-policies.js";
import { managedProperties } from "../../src/topology/fabric/rules/kafka/kafka-properties.js";
import { ordererEnv, peerEnv } from "../../src/topology/fabric/rules/reserved-env.js";
import { integrations } from "../../src/topology/plan/monitoring/alertmanager.js";
import { runRules } from "../../src/topology/rules/rule.js";
import { composeFileNames } from "../../src/topology/wefe/plan/package/entries.js";
import { fabricWith } from "../support/topology/rules/stack.js";
import { filesOf } from "./programs.js";

vi.setConfig({ testTimeout: 900_000 });
const quiet = () => {};
const sorted = (items: Iterable<string> | null) => [...new Set(items)].sort();

test("the integrations are those of Alertmanager", async () => {
  const [program = ""] = await filesOf.Alertmanager();
  const tags = readFileSync(program, "latin1").match(/(?<=yaml:")[a-z0-9]+(?=_configs\b)/g);
  expect(integrations).toEqual(sorted(tags));
});

test("ssh2 offers each recommended algorithm", () => {
  const offered = createRequire(import.meta.url)("ssh2/lib/protocol/constants.js");
  expect(offered.DEFAULT_KEX).toEqual(expect.arrayContaining([...recommendedAlgorithms.KexAlgorithms]));
  expect(offered.DEFAULT_CIPHER).toEqual(expect.arrayContaining([...recommendedAlgorithms.Ciphers]));
  expect(offered.DEFAULT_MAC).toEqual(expect.arrayContaining([...recommendedAlgorithms.MACs]));
});

test("each explained validation code is one of Fabric's", () => {
  expect(Object.keys(peer.TxValidationCode)).toEqual(expect.arrayContaining(Object.keys(causes)));
});

test("each managed broker property is one of Kafka's", { tags: "full" }, async () => {
  const jars = await jarFolder(checkoutPath("dev/lab/images/fabric-kafka/pom.xml"), quiet);
  const printed = await run(["java", "-cp", `${jars}/*`, "kafka.server.KafkaConfig"]);
  const known = sorted(printed.match(/(?<=id="brokerconfigs_)[^"]+/g)).map((one) => one.toLowerCase());
  // The authorizer reads these two itself.
  expect(Object.keys(managedProperties).filter((one) => !known.includes(one))).toEqual([
    "super.users",
    "allow.everyone.if.no.acl.found",
  ]);
});

describe("Fabric's source", { tags: "full" }, () => {
  async function read(file: string): Promise<string> {
    const download = ["go", "mod", "download", "-json", "github.com/hyperledger/fabric"] as const;
    const { Dir } = JSON.parse(await run(download, { cwd: checkoutPath("dev/tools/fabric") }));
    return readFileSync(join(Dir, file), "utf8");
  }

  test("has the accepted ACL resources, and those of the legacy lifecycle", async () => {
    const names = await read("core/aclmgmt/resources/resources.go");
    const ofChannel = (await read("core/aclmgmt/defaultaclprovider.go"))
      .match(/(?<=cResourcePolicyMap\[resources\.)\w+/g)
      ?.map((name) => new RegExp(`${name} += "(.*)"`).exec(names)?.[1] ?? name);
    const [finding] = runRules(
      [channelAccess],
      fabricWith({ "fabric.channels.mychannel.acls": { other: "Readers" } }),
    );
    expect(sorted(finding?.allowed?.split(", ") ?? [])).toEqual(
      sorted(ofChannel ?? []).filter((one) => !one.startsWith("lscc/")),
    );
  });

  test.each(["channel", "orderer", "application"] as const)("has the %s capabilities", async (level) => {
    const source = await read(`common/capabilities/${level}.go`);
    // The pinned source is that of 2.5.
    expect(knownCapabilities[level].filter((one) => one !== "V3_0")).toEqual(
      sorted(source.match(/(?<== ")V[\d_]+(?=")/g)),
    );
  });

  const variablesIn = (prefix: string, value: unknown): string[] => [
    prefix,
    ...(value && typeof value === "object" && !Array.isArray(value)
      ? Object.entries(value).flatMap(([key, inner]) => variablesIn(`${prefix}_${key.toUpperCase()}`, inner))
      : []),
  ];

  test.each([
    { file: "core", reserved: peerEnv },
    { file: "orderer", reserved: ordererEnv },
  ])(
    "has a setting in the sample $file for each reserved variable but the log level",
    async ({ file, reserved }) => {
      const variables = variablesIn(file.toUpperCase(), parse(await read(`sampleconfig/${file}.yaml`)));
      const unmatched = reserved.filter(({ pattern }) => !variables.some((one) => pattern.test(`${one}=x`)));
      expect(unmatched.map(({ pattern }) => pattern.source)).toEqual(["^FABRIC_LOGGING_SPEC="]);
    },
  );
});

describe("Docker Compose", { tags: "full" }, () => {
  const program = async () =>
    join(await ensureCondaPackages("compose", ["docker-compose=5.5.1"], quiet), "bin/docker-compose");

  test("has the keys of each section in its schema", async () => {
    const text = readFileSync(await program(), "latin1");
    const start = text.lastIndexOf("{", text.indexOf('"$id": "compose_spec.json"'));
    const schema = JSON.parse(text.slice(start, text.indexOf("\n}\n", start) + 2));
    const variants = (node): object[] =>
      node?.$ref
        ? variants(schema.$defs[node.$ref.split("/").at(-1)])
        : node
          ? [node, ...(node.oneOf ?? []).flatMap(variants)]
          : [];
    const inner = (node, step: string) =>
      step === "[]"
        ? [node.items]
        : step === "NAME"
          ? Object.entries(node.patternProperties ?? {}).flatMap(([key, one]) => (key === "^x-" ? [] : [one]))
          : [node.properties?.[step]];
    const keysAt = (section: string) => {
      const path = { file: "", service: "services.NAME" }[section] ?? section;
      let nodes = [schema];
      for (const step of path.match(/\w+|\[\]/g) ?? [])
        nodes = nodes.flatMap((node) => inner(node, step)).flatMap(variants);
      return nodes.flatMap((node) => Object.keys(node.properties ?? {}));
    };
    const sections = Object.entries(composeKeys);
    expect(
      sorted(sections.flatMap(([name, keys]) => Object.keys(keys).map((key) => `${name}.${key}`))),
    ).toEqual(sorted(sections.flatMap(([name]) => keysAt(name).map((key) => `${name}.${key}`))));
  });

  test("prefers the file names in their listed order", async () => {
    const cwd = mkdtempSync(join(tmpdir(), "compose-"));
    for (const name of composeFileNames) writeFileSync(join(cwd, name), `services: {${name}: {image: a}}`);
    for (const name of composeFileNames) {
      expect(await run([await program(), "config", "--services"], { cwd })).toBe(`${name}\n`);
      rmSync(join(cwd, name));
    }
  });
});
