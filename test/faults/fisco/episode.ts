import { onHost } from "../../e2e/support/hosts.js";
import type { Episode } from "../episodes.js";
import type { ScenarioContext } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";
import { requireDeclaredChain } from "./invariants.js";
import { watchChain } from "./watch.js";

/** The longest gap that a change may cause while a quorum is running. It allows for view changes and a failover. */
export const maxGapSeconds = 30;

/** Sends SIGKILL through Docker, so that the node is not restarted. */
export async function keepDown(testEnv: TestEnvironment, name: string): Promise<void> {
  const { server, container } = await testEnv.service(name);
  await onHost(server, `docker kill ${container}`);
}

/**
 * Returns an episode whose commands must preserve the quorum and leave the chain as the stack file declares it.
 * @param touches the nodes that the commands start or stop, or their number. Undefined allows any
 */
export function chainEpisode(
  title: string,
  touches: readonly string[] | number | undefined,
  commands: (stage: ScenarioContext) => Promise<unknown>,
): Episode {
  return {
    title,
    maxGapSeconds,
    async run(stage) {
      const { testEnv, findings } = stage;
      const { touched, violations } = await watchChain(testEnv, () => commands(stage));
      for (const violation of violations) findings.problem(`${title}: ${violation}`);
      const text = `${title}: started or stopped ${touched.join(", ") || "no node"}`;
      findings.note(text);
      const found = typeof touches === "number" ? touched.length : touched;
      findings.expect(String(found) === String(touches ?? found), `${text}; expected: ${touches}`);
      await requireDeclaredChain(testEnv);
    },
  };
}
