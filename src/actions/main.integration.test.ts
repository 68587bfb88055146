import { spawnSync } from "node:child_process";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { nodeBundle } from "../../dev/tools/bundle.js";
import { checkoutPath } from "../runtime/checkout.js";

test("untrusted text in a step's output is escaped", () => {
  const name = "\u001b]52;c;cm0=\u0007\n::add-mask::x";
  const { status, stdout } = spawnSync(process.execPath, [checkoutPath("bin/action.mjs"), name], {
    encoding: "utf8",
    input: "",
  });
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /^this version of consortium has no action "\\u001b\]52;c;cm0=\\u0007\n\\u003a:add-mask::x"\. Install/,
  );
});

test("every step starts without the planner and its libraries, which take longer to load than most steps run", async () => {
  const entryPoints = [checkoutPath("src/actions/main.ts")];
  const { metafile } = await build({ ...nodeBundle, entryPoints, write: false, metafile: true });
  const loaded = new Set(["src/actions/main.ts"]);
  for (const file of loaded)
    for (const { path, kind } of metafile.inputs[file]?.imports ?? [])
      if (kind !== "dynamic-import") loaded.add(path);
  expect(loaded).toContain("src/actions/networks.ts");
  expect([...loaded].filter((file) => /node_modules|topology\/networks/.test(file))).toEqual([]);
});
