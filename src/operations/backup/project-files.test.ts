import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Files, minimal, sourceProject } from "../../../test/support/artifacts/chaincode-project.js";
import { copyProjectFiles } from "./project-files.js";

async function backUp(files: Files) {
  const original = sourceProject(files);
  const copy = sourceProject({});
  const { settings } = original.load();
  const folder = original.directory;
  if (!settings) throw new Error("invalid stack");
  const stackRef = { stack: "test", label: "test", folder, file: join(folder, "Pulumi.test.yaml") };
  const places = { target: copy.directory, stackFile: stackRef.file };
  return { original, copy, saved: await copyProjectFiles(stackRef, settings, places) };
}

test("a saved workspace gives the same build", async () => {
  const workspace = {
    "go.work": "use ./cc\nuse ./lib",
    "lib/go.mod": "",
    "lib/a.log": "",
    ".gitignore": "*.log",
  };
  const { original, copy } = await backUp({ ...minimal.go, ...workspace });
  expect(await copy.id()).toBe(await original.id());
});

test("a missing source is reported, and does not prevent a backup", async () => {
  expect((await backUp({})).saved).toMatchObject({ project: "", missingFiles: [{ name: "cc" }] });
});

test("the modules that the program imports are saved, and a missing one is reported", async () => {
  const program = {
    "index.js": 'import "./lib/a.js";',
    "lib/a.js": 'require("./b"); import("./gone.js"); const contract = `import "./Token.sol"`;',
    "lib/b.js": "",
  };
  const { copy, saved } = await backUp({ ...minimal.go, ...program });
  expect(existsSync(join(copy.directory, "lib/b.js"))).toBe(true);
  expect(saved.missingFiles).toMatchObject([{ name: "./gone.js" }]);
});
