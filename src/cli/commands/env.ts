import { join } from "node:path";
import { tryRun } from "../../runtime/process.js";
import { root } from "../checkout.js";
import { UsageError } from "../cli-command.js";
import type { CliCommand } from "../command.js";

const details = `
Prints POSIX shell commands that select the Pulumi CLI and state under .cache/, an SSH agent with the lab's key (started
if necessary) and, if the lab has a cluster, its KUBECONFIG. Use it to explore the stack after npm run demo. For a real
network, use your own backend and SSH agent.

Examples:
  eval "$(./consortium env)"
  ./consortium status
  pulumi stack output endpoints

Exit status: 0 done, 2 the lab has no key yet; see: npm run lab -- --help`;

export const env: CliCommand = {
  name: "env",
  summary: "Print shell environment variables for the lab",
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
