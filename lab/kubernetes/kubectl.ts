import { join } from "node:path";
import { attempt, type Finished, type RunOptions, run } from "../../hosts/process.js";
import { condaFolder } from "../../tools/conda.js";
import { kubeconfigFile } from "./folder.js";

const program = join(condaFolder("kubernetes"), "bin", "kubectl");

/** The command line of `kubectl` as the cluster's administrator. */
export const kubectlLine = (args: readonly string[]) =>
  [program, `--kubeconfig=${kubeconfigFile}`, ...args] as const;

/** Kubernetes' own command line as the cluster's administrator. Returns standard output. */
export function kubectl(args: readonly string[], options: RunOptions = {}): Promise<string> {
  return run(kubectlLine(args), options);
}

/** Like {@link kubectl}, with its exit status. */
export function tryKubectl(args: readonly string[], options: RunOptions = {}): Promise<Finished> {
  return attempt(kubectlLine(args), options);
}
