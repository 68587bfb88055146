/** No registry has FISCO BCOS, so these tests need `CONSORTIUM_FISCO_SOURCE`: the path of a Git clone with its tags. */

import { describe, expect, test } from "vitest";
import { recommendedVersion, testedVersions } from "../../src/protocols/fisco/release.js";
import { run } from "../../src/runtime/process.js";
import { isOpenKey, keysReadBy } from "../../src/topology/fisco/rules/node-config.js";
import { phrasesIn } from "./phrases.js";
import { fiscoReaders } from "./sources.js";

const source = process.env.CONSORTIUM_FISCO_SOURCE ?? "";

async function matchesIn(version: string, pattern: string, ...files: string[]): Promise<string[]> {
  const printed = await run(["git", "-C", source, "grep", "-hoP", pattern, `v${version}`, "--", ...files]);
  return [...new Set(printed.trim().split("\n"))].sort();
}

describe.runIf(source)("the source of FISCO BCOS", { tags: "full" }, () => {
  test.each([
    ...Array.from({ length: 8 }, (_, patch) => `3.2.${patch}`),
    "3.7.3",
    ...testedVersions,
    "3.17.0",
    recommendedVersion,
  ])("%s reads the keys that nodeConfig accepts", async (version) => {
    const files = ["NodeConfig", "GatewayConfig", "BoostLogInitializer"].map((name) => `*/${name}.cpp`);
    const read = await matchesIn(version, '(?<=")[a-z0-9_]+\\.[a-z0-9_]+(?=")', ...files);
    const prefixes = await matchesIn(version, '(?<=starts_with\\(key, ")\\w+_(?=")', "*/GatewayConfig.cpp");
    // Messages give examples of a prefix's keys.
    const keys = read.filter((key) => isOpenKey(key) && !key.endsWith("_xxx"));
    expect(keysReadBy(version).sort()).toEqual(
      [...keys, ...prefixes.map((one) => `flow_control.${one}`)].sort(),
    );
  });

  test.each(fiscoReaders)("has the messages that %s looks for", async (file) => {
    const phrases = phrasesIn(file).sort();
    expect(await matchesIn(recommendedVersion, phrases.join("|"), "*.cpp", "*.h")).toEqual(phrases);
  });
});
