import { expect, test } from "vitest";
import type { Ask } from "../command-extension.js";
import { fiscoInitializer } from "./init.js";

const ask: Ask = async (_option, given, { assumed = "", read }) => read(given ?? assumed);

test.each([
  { tier: "trial", result: "A FISCO BCOS 3.16.3 chain" },
  { tier: "economy", result: "A FISCO BCOS 3.17.1 chain" },
  { tier: "production", result: "A FISCO BCOS 3.17.1 chain" },
  { tier: "trial", fiscoVersion: "3.7.3", result: "A FISCO BCOS 3.7.3 chain" },
  { tier: "economy", fiscoVersion: "3.7.3", result: "(#4519); use 3.17.1, or --tier trial" },
] as const)(
  "init in the tier $tier with version $fiscoVersion gives: $result",
  async ({ tier, result, ...options }) => {
    const starterFor = await fiscoInitializer.prepare(options, ask);
    const servers = { kind: "listed", servers: Array(4).fill({}) } as const;
    expect(await starterFor({ tier, data: "keep", servers }).then(({ title }) => title, String)).toContain(
      result,
    );
  },
);
