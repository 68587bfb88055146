import { secret } from "@pulumi/pulumi";
import { prepareNetwork } from "./components/program.js";
import { stackFileSource } from "./components/stack.js";
import { withoutStackTraces } from "./components/stack-traces.js";

const { register } = await prepareNetwork(stackFileSource());
const { flows, ...outputs } = withoutStackTraces(() => register(undefined));
/**
 * The stack outputs: `ConsortiumOutputs`. The flows are marked as secret only because Pulumi would otherwise print hundreds
 * of lines after every update.
 */
export default { ...outputs, flows: secret(flows) };
