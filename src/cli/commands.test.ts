import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { checkoutPath } from "../runtime/checkout.js";
import { createProgram } from "./program.js";

test("every command that a message, a template or an example recommends exists", () => {
  const { commands } = createProgram(() => {});
  const paths = ["src", "components", "assets", "examples", "Pulumi.*", ":!*.test.ts"];
  const files = execFileSync("git", ["ls-files", ...paths], { cwd: checkoutPath(), encoding: "utf8" });
  const mention =
    /(?:npx consortium |cliCommand\(\w+, ["`]|journal: \{\s+command: ["`])([a-z-]+)(?: ([a-z][a-z-]*))?/g;
  const unknown = files
    .trim()
    .split("\n")
    .flatMap((file) =>
      [...readFileSync(checkoutPath(file), "utf8").matchAll(mention)]
        .filter(([, first, second]) => {
          const below = commands.find((one) => one.name() === first)?.commands.map((one) => one.name());
          return !below || (second !== undefined && below.length > 0 && !below.includes(second));
        })
        .map(([text]) => `${file}: ${text}`),
    );
  expect(unknown).toEqual([]);
});
