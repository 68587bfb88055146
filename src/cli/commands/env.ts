import { join } from "node:path";
import { tryRun } from "../../runtime/process.js";
import { root } from "../checkout.js";
import { UsageError } from "../cli-command.js";
import type { CliCommand } from "../command.js";

const details = `
Prints POSIX shell commands that configure your shell for the lab, the local test environment that npm run demo uses.
The commands select:

  - the Pulumi CLI and the state backend in .cache/
  - an SSH agent that holds the lab's key (the agent is started if necessary)
  - the lab's KUBECONFIG, if the lab has a Kubernetes cluster

For a real network, use your own state backend and SSH agent.

Examples:
  eval "$(./consortium env)"
  ./consortium status
  pulumi stack output endpoints

Exit status:
  0  success
  2  the lab has no SSH key yet (see npm run lab -- --help)`;

export const env: CliCommand = {
  name: "env",
  summary: "Print shell environment variables for the local test environment",
  details,
  needs: "nothing",
  async run() {
    // The lab is not part of the product, so its own CLI prints its variables.
    const lab = [process.execPath, "--import", "tsx", join(root, "dev/lab/main.ts"), "env"] as const;
    const { code, stdout, stderr } = await tryRun(lab, { cwd: root });
    if (code !== 0) throw new UsageError(stderr.trim());
    return { text: stdout };
  },
};
