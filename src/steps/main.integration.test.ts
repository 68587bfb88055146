import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { checkoutPath } from "../cli/checkout.js";

test("untrusted text in a step's output is escaped", () => {
  const name = "\u001b]52;c;cm0=\u0007\n::add-mask::x";
  const { status, stdout } = spawnSync(process.execPath, [checkoutPath("src/steps/run.mjs"), name], {
    encoding: "utf8",
    input: "",
  });
  expect(status).toBe(1);
  expect(stdout).toMatch(/^unknown step "\\u001b\]52;c;cm0=\\u0007\n\\u003a:add-mask::x"; one of: /);
});
