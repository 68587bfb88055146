import { secret } from "@pulumi/pulumi";
import { createNetworks } from "./components/networks.js";
import { loadCheckedStack } from "./components/stack.js";
import { flowsOutput } from "./src/topology/flows.js";

const stack = await loadCheckedStack();
/**
 * The stack outputs: `StackOutputs`, plus the traffic that each server's firewall must allow in addition to SSH. That
 * list is marked as secret only because Pulumi would otherwise print hundreds of lines after every update.
 */
export default { ...createNetworks(stack), flows: secret(flowsOutput(stack.plan.flows)) };
