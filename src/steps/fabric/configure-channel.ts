import { withRuntime } from "../../runtime/create-runtime.js";
import type { Runtime } from "../../runtime/runtime.js";
import { channelRoot, configOf, planChanges } from "../../topology/fabric/blocks/index.js";
import { configDrift } from "../../topology/fabric/drift/configuration.js";
import { type Applied, updateScope } from "../../topology/fabric/managed.js";
import { lastResult } from "../input.js";
import type { Step } from "../step.js";
import { ChannelOrderers } from "./channel-orderers.js";
import type { ConfigureChannelSecrets, ConfigureChannelSpec } from "./specs.js";

/**
 * Applies stack file changes to a channel: joins missing orderers, then submits configuration updates one at a time,
 * each signed by the required organisations. The next run resumes after an interruption at any point.
 */
export const configureChannel: Step<ConfigureChannelSpec, ConfigureChannelSecrets> = {
  run(spec, secrets) {
    const last = lastResult();
    const applied = last ? (JSON.parse(last) as Applied) : undefined;
    return withRuntime((runtime) => updateChannel(spec, secrets, applied, runtime));
  },
};

/** @param applied the result of the last successful run; undefined when the step is created or replaced */
export async function updateChannel(
  spec: ConfigureChannelSpec,
  secrets: ConfigureChannelSecrets,
  applied: Applied | undefined,
  runtime: Runtime,
): Promise<Applied & { readonly channel: string }> {
  const { channel, kind, managed } = spec;
  const orderers = new ChannelOrderers(spec, secrets, runtime);
  const inScope = updateScope(managed, applied);
  await orderers.join(secrets.firstBlock, channelRoot(spec.wanted, kind), applied ? "founded" : "new");
  const desired = channelRoot(await orderers.withFormerCrls(spec.wanted), kind);
  for (;;) {
    const { config, root } = configOf(await orderers.configBlock());
    const changes = planChanges(root, desired, inScope);
    // Authorise the whole sequence before submitting any update.
    for (const change of changes) orderers.authorize(change.from, change);
    const [next] = changes;
    if (!next) {
      for (const { name, found, expected, remedy } of configDrift(channel, root, desired, managed))
        process.stderr.write(
          `warning: ${name} is left unchanged: ${found} (stack file: ${expected}). Remedy: ${remedy}\n`,
        );
      return { channel, revisions: managed.revisions };
    }
    process.stderr.write(`${channel}: ${next.what}\n`);
    await orderers.change(config, next);
  }
}
