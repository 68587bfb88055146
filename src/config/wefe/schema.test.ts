import { describe, expect, test } from "vitest";
import { loadStack } from "../load.js";

const load = (member: Readonly<Record<string, unknown>>) =>
  loadStack(
    {
      servers: {},
      wefe: {
        package: { path: "vendor/wefe.tar", sha256: "0".repeat(64) },
        union: { server: "u1" },
        members: { gamma: { server: "m1", ...member } },
      },
    },
    { stack: "test", directory: "/" },
  );

describe("the root organisation's name", () => {
  test.each(["Gamma", "G", "天冕科技", "O'Hara & Sons", "back\\slash", "Gamma  Ltd."])(
    "%j is accepted",
    (name) => {
      const { settings, findings } = load({ rootOrganization: name });
      expect(findings).toEqual([]);
      expect(settings?.wefe?.members.gamma?.rootOrganization).toBe(name);
    },
  );

  // These names would be ambiguous in MySQL's output or span several lines.
  test.each([
    "",
    " ",
    " Gamma",
    "Gamma ",
    "Gamma\u3000",
    "Gam\nma",
    "Gamma\n",
    "Gam\tma",
    "Gam\u0000ma",
    "G".repeat(65),
  ])("%j is rejected", (name) => {
    const { findings } = load({ rootOrganization: name });
    expect([...new Set(findings.map(({ path }) => path))]).toEqual(["wefe.members.gamma.rootOrganization"]);
  });

  test("a rejection states what is allowed", () => {
    const [finding] = load({ rootOrganization: "Gamma " }).findings;
    expect(JSON.stringify(finding)).toContain("without control characters or surrounding whitespace");
  });
});
