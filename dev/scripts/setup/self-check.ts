import { release, type } from "node:os";
import { cgroupVersion } from "../../lab/cgroups.js";
import { tryDocker } from "../../lab/docker.js";
import { readOsRelease } from "../../tools/os-release.js";
import type { SourceDecision } from "../../tools/source.js";
import type { PluginKind } from "./plugins.js";
import { resultText } from "./run-steps.js";
import type { StepResult } from "./step.js";

const origins = {
  download: "the official Pulumi CLI, Debian's base image and the published images",
  build: "Pulumi and the images from source, and Debian with debootstrap, unless they are cached",
};

/** Describes this machine and the set-up's choices, with the first line of each step's result so far. */
export async function selfCheck(
  { source, reason, probes }: SourceDecision,
  plugins: PluginKind,
  results: readonly StepResult[],
): Promise<string> {
  const choices = formatRows([
    ...probes.map(({ host, result }) => [host, result] as const),
    ["source", `${source}, because ${reason}`],
    [`to ${source}`, origins[source]],
    ["providers", plugins],
  ]);
  return [await describeMachine(), choices, ...results.map((one) => resultText(one).split("\n")[0])].join(
    "\n",
  );
}

/** The part of the self-check that needs no set-up. */
export async function describeMachine(): Promise<string> {
  return formatRows([
    ["system", `${(await readOsRelease()).get("PRETTY_NAME") ?? "unknown"}, ${type()} ${release()}`],
    ["architecture", process.arch],
    ["Node.js", process.versions.node],
    ["Docker", await describeEngine()],
    ["cgroup", process.platform === "linux" ? `v${cgroupVersion()}` : "none"],
  ]);
}

const formatRows = (rows: readonly (readonly [name: string, value: string])[]) =>
  rows.map(([name, value]) => `${name.padEnd(21)} ${value}`).join("\n");

async function describeEngine(): Promise<string> {
  const format = "--format={{.ServerVersion}}, storage driver {{.Driver}}";
  const { code, stdout } = await tryDocker(["info", format], { timeoutSeconds: 20 });
  if (/^\d/.test(stdout)) return stdout.trim();
  return code === 127 ? "not installed" : "no engine responds to this user";
}
