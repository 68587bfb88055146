import { afterEach, expect, test, vi } from "vitest";
import { partnerCheck } from "./partners.js";
import { acceptedIn } from "./risks.js";

afterEach(() => vi.unstubAllEnvs());

test.each([
  { partners: ["Bank"], variable: undefined, passes: false },
  { partners: ["Bank"], variable: "dev", passes: false },
  { partners: ["Bank"], variable: "prod", passes: true },
  { partners: [], variable: undefined, passes: true },
])("prod with partners $partners and the override $variable can be destroyed: $passes", async (row) => {
  vi.stubEnv("CONSORTIUM_ACCEPT", `${row.variable}:partner-outage`);
  const check = partnerCheck.run({ stack: "prod", partners: row.partners }, {}, undefined, acceptedIn);
  if (row.passes) await expect(check).resolves.toBeUndefined();
  else await expect(check).rejects.toThrow("stack prod shares a network with Bank, and cannot be destroyed");
});
