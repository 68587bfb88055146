import { secret } from "@pulumi/pulumi";
import { topologyOf } from "./components/networks.js";
import { stackFileSource } from "./src/program/settings-source.js";
import { withoutStackTraces } from "./src/program/stack-traces.js";
import { checkUpdate, deploy } from "./src/program/update.js";

const stack = await checkUpdate(stackFileSource());
const topology = await topologyOf(stack.plan);
const { flows, ...outputs } = withoutStackTraces(() => deploy(stack, topology));
/**
 * The stack outputs: `ConsortiumOutputs`. The flows are marked as secret only because Pulumi would otherwise print hundreds
 * of lines after every update.
 */
export default { ...outputs, flows: secret(flows) };
