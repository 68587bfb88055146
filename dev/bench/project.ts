import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { parse, stringify } from "yaml";
import { run } from "../../src/runtime/process.js";
import { labEnvironment } from "../lab/environment.js";

export type Project = Awaited<ReturnType<typeof createProject>>;

/** Creates an empty stack that uses a checkout's tools. @param main the program, relative to the checkout */
export async function createProject(
  checkout: string,
  main: string,
  variables: Readonly<Record<string, string>>,
) {
  const folder = join(checkout, ".cache", "bench", "demo");
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const env = {
    ...(await labEnvironment()),
    PATH: `${join(checkout, ".cache", "tools", "bin")}:${process.env.PATH}`,
    PULUMI_HOME: join(checkout, ".cache", "pulumi"),
    PULUMI_BACKEND_URL: `file://${folder}`,
    ...variables,
  };
  const project = parse(await readFile(join(checkout, "Pulumi.yaml"), "utf8"));
  for (const provider of project.plugins?.providers ?? []) provider.path = join(checkout, provider.path);
  await writeFile(
    join(folder, "Pulumi.yaml"),
    stringify({ ...project, main: relative(folder, join(checkout, main)) }),
  );
  const pulumi = (args: readonly string[], added: typeof variables = {}) =>
    run(["pulumi", ...args, "--stack", "bench", "--non-interactive"], {
      cwd: folder,
      env: { ...env, ...added },
    });
  await pulumi(["stack", "init"]);
  const stacks = join(folder, ".pulumi", "stacks", project.name);
  return { folder, file: join(folder, "Pulumi.bench.yaml"), stacks, env, pulumi };
}
