import { createNetworks } from "./components/networks.js";
import { loadCheckedStack } from "./components/stack.js";
import { flowsOutput } from "./src/topology/flows.js";

const stack = await loadCheckedStack();
// The SDK captures a stack trace for every promise to report leaks. Source-mapping these traces took a third of a
// preview's time. Limit them only after the imports, because some packages read their own stack trace while loading.
if (!process.env.PULUMI_DEBUG_PROMISE_LEAKS)
  Object.assign(Error, { stackTraceLimit: 2, prepareStackTrace: undefined });
/** The stack outputs: `StackOutputs`, plus the traffic that each server's firewall must allow in addition to SSH. */
export default { ...createNetworks(stack), flows: flowsOutput(stack.plan.flows) };
