import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { diffLines } from "diff";
import { afterAll, beforeAll, expect, test } from "vitest";
import { edits } from "./registries.js";

const root = join(import.meta.dirname, "../../..");
const copy = mkdtempSync(join(tmpdir(), "toy-"));
const layers = ["src", "components"];
let changed: Record<string, number> = {};

beforeAll(() => {
  for (const part of [
    ...layers,
    "test/resources",
    "test/architecture/toy/check.ts",
    "index.ts",
    "package.json",
    "tsconfig.json",
  ])
    cpSync(join(root, part), join(copy, part), { recursive: true });
  cpSync(join(root, "test/architecture/toy/modules"), copy, { recursive: true });
  symlinkSync(join(root, "node_modules"), join(copy, "node_modules"));
  changed = Object.fromEntries(
    Object.entries(edits).map(([file, own]) => {
      const before = readFileSync(join(copy, file), "utf8");
      const after = own.reduce((text, [find, put]) => {
        expect(text.split(find), `${file}: ${find}`).toHaveLength(2);
        return text.replace(find, put);
      }, before);
      writeFileSync(join(copy, file), after);
      const lines = diffLines(before, after).flatMap((part) => (part.added ? part.count : []));
      return [file, lines.reduce((sum, count) => sum + count, 0)];
    }),
  );
});

afterAll(() => rmSync(copy, { recursive: true }));

test("a new network type needs only its own modules and a few lines in five registries", () => {
  expect(changed).toEqual({
    "src/config/networks.ts": 4,
    "src/topology/networks.ts": 2,
    "src/actions/networks.ts": 3,
    "src/actions/probes.ts": 1,
    "components/networks.ts": 2,
  });
});

test("every layer supports the new network type: rules, plan, sizes, flows, start order, quorums, steps and components", () => {
  const output = execFileSync(process.execPath, ["--import", "tsx", "test/architecture/toy/check.ts"], {
    cwd: copy,
    encoding: "utf8",
  });
  expect(JSON.parse(output)).toEqual({
    findings: ["toy.members toy-even"],
    rules: true,
    services: ["one toy-member", "two toy-member"],
    needs: [64, 64],
    flows: ["b clients → a one client", "a clients → b two client"],
    waves: ["toy"],
    quorum: "toys",
    asked: { count: 1 },
    step: { greeted: "toys" },
    made: [
      "consortium:toy:Greeting toy-greeting",
      "consortium:toy:Members toys",
      "consortium:toy:Network toy",
      "docker:index/container:Container toys-one",
      "docker:index/container:Container toys-two",
    ],
    steps: ["toy-greeting", "toys-healthy", "toys-ready"],
  });
}, 120_000);

test("the new network type passes the type check", () => {
  writeFileSync(
    join(copy, "tsconfig.json"),
    JSON.stringify({
      extends: join(root, "tsconfig.json"),
      include: ["**/toy/**/*.ts", "src/*/networks.ts", "components/networks.ts"],
      exclude: ["node_modules"],
    }),
  );
  const tsc = join(root, "node_modules/typescript7/bin/tsc");
  const { stdout } = spawnSync(process.execPath, [tsc, "-p", copy, "--noEmit"], { encoding: "utf8" });
  expect(stdout).toBe("");
}, 300_000);
