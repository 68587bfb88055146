import { log, Resource, secret } from "@pulumi/pulumi";
import { createNetworks } from "./components/networks.js";
import { loadCheckedStack } from "./components/stack.js";
import { flowsOutput } from "./src/topology/flows.js";

const stack = await loadCheckedStack();
if (!process.env.PULUMI_DEBUG_PROMISE_LEAKS) {
  // The SDK captures a stack trace for every promise to report leaks. Source-mapping these traces took a third of a
  // preview's time. Limit them only after the imports, because some packages read their own stack trace while loading.
  Object.assign(Error, { stackTraceLimit: 2, prepareStackTrace: undefined });
  // It sends three debug messages per resource to the engine, each in its own request, even without `--debug`.
  Object.assign(log, { debug: async () => {} });
}
// The SDK also stores a stack trace with each resource. They were a tenth of the state, and held the operator's paths.
Object.assign(Resource, { stackTrace: () => [] });
/**
 * The stack outputs: `StackOutputs`, plus the traffic that each server's firewall must allow in addition to SSH. That
 * list is marked as secret only because Pulumi would otherwise print hundreds of lines after every update.
 */
export default { ...createNetworks(stack), flows: secret(flowsOutput(stack.plan.flows)) };
