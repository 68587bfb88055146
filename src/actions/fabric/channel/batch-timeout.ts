import { withBatchTimeout } from "../../../protocols/fabric/blocks/batch.js";
import { configOf } from "../../../protocols/fabric/blocks/index.js";
import { goDuration } from "../../../protocols/formats/go-duration.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import type { ConfigureChannelSpec } from "../../../topology/fabric/state/specs.js";
import type { Action } from "../../action.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import { ChannelOrderers } from "./channel-orderers.js";

/** Replaces one batch timeout of a channel by another. */
export interface BatchTimeoutSpec
  extends Pick<ConfigureChannelSpec, "channel" | "genesisHash" | "orderers" | "deadlineSeconds"> {
  /** A channel with any other timeout stays as it is. */
  readonly fromMs: number;
  readonly toMs: number;
}

export const replaceBatchTimeout: Action<BatchTimeoutSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const orderers = new ChannelOrderers(spec, secrets, runtime);
      const { config, root } = configOf(await orderers.configBlock());
      const to = withBatchTimeout(root, spec.fromMs, spec.toMs);
      if (to)
        await orderers.change(config, { what: `set the batch timeout to ${goDuration(spec.toMs)}`, to });
    }),
};
