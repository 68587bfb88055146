/** `npm run fixture` adds the fixtures that the version in package.json lacks. It changes no existing one. */

import { existsSync } from "node:fs";
import { copyFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";
import manifest from "../../package.json" with { type: "json" };
import { root } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { deployments } from "./networks.js";
import { fixtureStack, fixtures } from "./stack.js";

/** Paths of this machine, and times. */
const omitted = ["sourcePosition", "stackTrace", "created", "modified"];

if (await run(["git", "tag", "--list", `v${manifest.version}`], { cwd: root }))
  throw new Error(
    `${manifest.version} is released, so its fixtures must not change. Raise the version in package.json`,
  );
const folder = join(fixtures, manifest.version);
await mkdir(folder, { recursive: true });
await run(["npx", "vitest", "run", "released-journals", "--testNamePattern=has journals"], {
  cwd: root,
  env: { RECORD_JOURNALS: "1" },
});
for (const [name, deploy] of Object.entries(deployments)) {
  if (existsSync(join(folder, `${name}.yaml`))) continue;
  const stack = await fixtureStack("2025-01-01");
  for (const file of await deploy(stack)) {
    const content = await readFile(join(stack.folder, file));
    await mkdir(join(folder, name), { recursive: true });
    await writeFile(join(folder, name, `${file}.br`), brotliCompressSync(content));
  }
  const state = JSON.parse(await stack.pulumi("stack", "export", "--show-secrets"));
  for (const resource of state.deployment.resources) for (const key of omitted) delete resource[key];
  const text = JSON.stringify(state);
  if (text.includes(`${root}/`)) throw new Error(`the state of ${name} contains the path of this checkout`);
  await writeFile(join(folder, `${name}.json.br`), brotliCompressSync(text));
  await copyFile(join(stack.folder, "Pulumi.sim.yaml"), join(folder, `${name}.yaml`));
  console.log(`${name}: ${state.deployment.resources.length} resources`);
}
