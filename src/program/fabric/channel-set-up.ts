import * as pulumi from "@pulumi/pulumi";
import type { BatchTimeoutSpec } from "../../actions/fabric/channel/batch-timeout.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Status } from "../../state/status.js";
import { setUpSteps, setUpTimeoutMs } from "../../topology/fabric/changes/set-up.js";
import type { FabricPlan } from "../../topology/fabric/plan/types.js";
import type { ActionArgs, Inputs } from "../action.js";
import { runCheck } from "../action.js";

/** The hooks that give a new channel a short batch timeout, and then that of the stack file. */
export interface SetUpHooks {
  /** Run after the channel is created. */
  readonly begin: pulumi.ResourceHook[];
  /** Run before its first smoke test. An update that stops earlier leaves that test, and so these, to the next one. */
  readonly end: pulumi.ResourceHook[];
}

export function setUpHooks(
  fabric: FabricPlan,
  previous: Status,
  channel: string,
  spec: Omit<Extract<Inputs<BatchTimeoutSpec>, { readonly toMs: unknown }>, "channel" | "fromMs" | "toMs">,
  secrets: ActionArgs<"batch-timeout">["secrets"],
): SetUpHooks {
  const { begins, ends } = setUpSteps(fabric, previous, channel);
  const { timeoutMs } = fabric.ordering.batch;
  const replace = (fromMs: number, toMs: number) =>
    runCheck({ action: "batch-timeout", spec: { ...spec, channel, fromMs, toMs }, secrets });
  // The channel works without the short timeout.
  const shorten = () =>
    replace(timeoutMs, setUpTimeoutMs).catch((error: unknown) => pulumi.log.warn(messageOf(error)));
  const restore = () => replace(setUpTimeoutMs, timeoutMs);
  return {
    begin: begins ? [new pulumi.ResourceHook(`${channel}-set-up`, shorten)] : [],
    end: ends ? [new pulumi.ResourceHook(`${channel}-set-up-end`, restore)] : [],
  };
}
