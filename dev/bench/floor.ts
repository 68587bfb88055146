/** The floor: what Pulumi itself needs for as many resources as the network has. */

import { mkdir, readFile, writeFile } from "node:fs/promises";
import { cachePath, root } from "../../src/runtime/checkout.js";
import type { BenchEnvironment } from "./environment.js";
import type { ContenderOperations } from "./operation.js";
import { createProject, type Project } from "./project.js";

/** The count is in a file, because `--resume` may continue between consortium's round and the floor's. */
const countFile = ({ servers }: BenchEnvironment) => cachePath("bench", `resources-${servers}`);

/** Records the number of resources in the deployed network's state. */
export async function recordResourceCount(target: BenchEnvironment): Promise<void> {
  const { stdout } = await target.stack.pulumiUnlogged("stack", "export", "--stack", target.stack.name);
  await mkdir(cachePath("bench"), { recursive: true });
  await writeFile(countFile(target), String(JSON.parse(stdout).deployment.resources.length));
}

/** Creates an empty stack whose state will have this many resources. */
export function createFloorProject(resources: number): Promise<Project> {
  // The state also has the stack and the provider.
  return createProject(root, "dev/bench/floor-program.mjs", { FLOOR_RESOURCES: String(resources - 2) });
}

/** Returns the floor's operations. They need an earlier round of consortium on the same size. */
export function floor(target: BenchEnvironment): ContenderOperations {
  let project: Project;
  const up = ["up", "--yes", "--skip-preview"];
  return {
    "first up": {
      async before() {
        const count = await readFile(countFile(target), "utf8").catch(() => {
          throw new Error(
            "the floor needs the network's number of resources. Add consortium to --contenders",
          );
        });
        project = await createFloorProject(Number(count));
      },
      measured: () => project.pulumi(up),
    },
    preview: { measured: () => project.pulumi(["preview", "--expect-no-changes"]) },
    "second run": { measured: () => project.pulumi([...up, "--expect-no-changes"]) },
    destroy: { measured: () => project.pulumi(["destroy", "--yes", "--skip-preview"]) },
  };
}
