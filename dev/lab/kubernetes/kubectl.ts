import { join } from "node:path";
import { type ProcessResult, type RunOptions, run, tryRun } from "../../../src/runtime/process.js";
import { condaFolder } from "../../tools/conda.js";
import { kubeconfigFile } from "./folder.js";

const program = join(condaFolder("kubernetes"), "bin", "kubectl");

/** Returns the `kubectl` command line for the cluster administrator. */
export const kubectlLine = (args: readonly string[]) =>
  [program, `--kubeconfig=${kubeconfigFile}`, ...args] as const;

/** Runs `kubectl` as the cluster administrator and returns its standard output. */
export function kubectl(args: readonly string[], options: RunOptions = {}): Promise<string> {
  return run(kubectlLine(args), options);
}

/** Like {@link kubectl}, but returns the exit status instead of throwing. */
export function tryKubectl(args: readonly string[], options: RunOptions = {}): Promise<ProcessResult> {
  return tryRun(kubectlLine(args), options);
}
