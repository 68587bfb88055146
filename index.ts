import { secret } from "@pulumi/pulumi";
import { createNetworks, loadTarget } from "./components/networks.js";
import { loadCheckedStack } from "./components/stack.js";
import { withoutStackTraces } from "./components/stack-traces.js";
import { flowsOutput } from "./src/topology/flows.js";

const stack = await loadCheckedStack();
const createTarget = await loadTarget(stack.plan);
const outputs = withoutStackTraces(() => createNetworks(stack, createTarget));
/**
 * The stack outputs: `StackOutputs`, plus the traffic that each server's firewall must allow in addition to SSH. That
 * list is marked as secret only because Pulumi would otherwise print hundreds of lines after every update.
 */
export default { ...outputs, flows: secret(flowsOutput(stack.plan.flows)) };
