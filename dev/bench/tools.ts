import { stat } from "node:fs/promises";
import { join } from "node:path";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { requireEngine } from "../lab/docker.js";
import { imageIndex } from "../lab/images/build.js";
import { isUnsuccessful, runSteps, textReporter } from "../scripts/setup/run-steps.js";
import type { Step } from "../scripts/setup/step.js";
import { readCacheKey, writeCacheKey } from "../tools/cache-key.js";
import { computeChecksum } from "../tools/checksum.js";
import { toolEnvironment } from "../tools/environment.js";
import type { ContenderName } from "./schedule.js";

/** Contenders from PyPI; each has its pinned packages in `dev/bench/<name>/requirements.txt`. */
const fromPyPI = ["ansible", "pyinfra"] as const satisfies readonly ContenderName[];
type FromPyPI = (typeof fromPyPI)[number];

/** Returns the path of a program in a contender's virtual environment. */
export function programOf(contender: FromPyPI, program: string): string {
  return join(venvOf(contender), "bin", program);
}

function venvOf(contender: FromPyPI): string {
  return cachePath("bench", `venv-${contender}`);
}

/**
 * Installs what the chosen contenders need on the operator's machine, and prints one line per step.
 * @throws Error if a step fails. The line that is printed for that step shows the remedy
 */
export async function setUp(
  chosen: readonly ContenderName[],
  logProgress: (line: string) => void,
): Promise<void> {
  const steps: Step[] = [
    { id: "project", title: "project set-up", group: "tools", run: projectIsSetUp },
    ...fromPyPI
      .filter((name) => chosen.includes(name))
      .map(
        (name): Step => ({
          id: name,
          title: `${name} from PyPI`,
          group: "tools",
          needs: ["project"],
          run: venv(name),
        }),
      ),
  ];
  const failed = (await runSteps(steps, textReporter(logProgress))).filter(isUnsuccessful);
  if (failed.length > 0)
    throw new Error(`these set-up steps did not succeed: ${failed.map(({ title }) => title).join(", ")}`);
}

async function projectIsSetUp(): Promise<{ readonly outcome: "present" }> {
  await requireEngine();
  const pulumi = await tryRun(["pulumi", "version"], { env: toolEnvironment() });
  const configtxgen = await stat(cachePath("tools", "bin", "configtxgen")).catch(() => undefined);
  const missing = [
    ...(pulumi.code === 0 ? [] : ["the Pulumi CLI"]),
    ...(configtxgen ? [] : ["configtxgen"]),
    ...((await imageIndex()).length > 0 ? [] : ["the lab's images"]),
  ];
  if (missing.length > 0) throw new Error(`missing: ${missing.join(", ")}. Run: npm run setup`);
  return { outcome: "present" };
}

function venv(name: FromPyPI): Step["run"] {
  return async (onLine) => {
    const requirements = checkoutPath("dev", "bench", name, "requirements.txt");
    const version = await pythonVersion();
    const inputs = await computeChecksum([requirements], [version]);
    const stamp = `bench-${name}`;
    const there = await stat(programOf(name, "python")).catch(() => undefined);
    if (there && (await readCacheKey(stamp)) === inputs)
      return { outcome: "present", detail: `Python ${version}` };
    await run(["python3", "-m", "venv", "--clear", venvOf(name)], { onLine, timeoutSeconds: 120 }).catch(
      (error: unknown) => {
        throw new Error(
          `${String(error)}\nPython's venv is a separate package on Debian and Ubuntu. Run: apt-get install python3-venv`,
        );
      },
    );
    await run(
      [
        programOf(name, "python"),
        "-m",
        "pip",
        "install",
        "--disable-pip-version-check",
        "--no-input",
        "--requirement",
        requirements,
      ],
      { onLine, timeoutSeconds: 900 },
    ).catch((error: unknown) => {
      throw new Error(
        `${String(error)}\nIf PyPI is unreachable, skip Ansible and pyinfra with --contenders consortium,shell`,
      );
    });
    await writeCacheKey(stamp, inputs);
    return { outcome: "created", detail: `Python ${version}` };
  };
}

async function pythonVersion(): Promise<string> {
  const { code, stdout } = await tryRun([
    "python3",
    "-c",
    "import sys; print('.'.join(map(str, sys.version_info[:3])))",
  ]);
  const version = stdout.trim();
  if (code !== 0) throw new Error("python3 is not installed. Run: apt-get install python3 python3-venv");
  checkPython(version);
  return version;
}

/** @throws Error unless the pinned ansible-core supports this Python version (3.15) */
export function checkPython(version: string): void {
  if (version.startsWith("3.15.")) return;
  throw new Error(
    `python3 is version ${version}, but the pinned packages require 3.15. Put a supported version first on the PATH, or skip Ansible and pyinfra with --contenders consortium,shell`,
  );
}
