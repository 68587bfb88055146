/** Builds the built-in Dockerfile on local Docker. Any image with a shell is the base, and `true` replaces npm. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { inspectSource } from "../../src/config/fabric/source/inspect.js";
import { cachePath } from "../../src/runtime/checkout.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { recipeFor } from "../../src/topology/fabric/plan/chaincode/recipes.js";
import { contract, sourceProject } from "../support/artifacts/chaincode-project.js";

let base = "";
beforeAll(async () => {
  const loaded = await run([
    "docker",
    "load",
    "--quiet",
    "--input",
    cachePath("images", "fabric-orderer.tar"),
  ]);
  base = loaded.trim().replace(/.* /s, "");
});
afterAll(() => tryRun(["docker", "rmi", base]));

test.for([`it's "$HOME" `, "a[1]*?\\b", "账 本"])(
  "a chaincode in the directory %j is built there",
  { tags: "full" },
  async (name) => {
    const { directory } = sourceProject({
      [`cc/${name}/package.json`]: contract({}, { shared: "file:../shared" }),
      [`cc/${name}/index.js`]: "main\n",
      "cc/shared/package.json": "{}",
    });
    const { detected, problem } = inspectSource(directory, `cc/${name}`, undefined);
    if (!detected) throw new Error(JSON.stringify(problem));
    const context = join(directory, "cc");
    await writeFile(join(context, "Dockerfile"), recipeFor(detected).dockerfile.replaceAll("npm ", "true "));
    const image = (
      await run(["docker", "build", "--quiet", "--network=none", `--build-arg=BUILDER=${base}`, context])
    ).trim();
    onTestFinished(async () => void (await tryRun(["docker", "rmi", image])));
    const script = 'pwd; cat index.js; printf "%s\\n" "${PATH%%:*}"';
    expect(
      await run(["docker", "run", "--rm", "--network=none", "--entrypoint=sh", image, "-c", script]),
    ).toBe(`/src/${name}\nmain\n/src/${name}/node_modules/.bin\n`);
  },
);
