import { withRuntime } from "../../../runtime/create-runtime.js";
import { configOf } from "../../../topology/fabric/blocks/index.js";
import { withConsenterCertificate } from "../../../topology/fabric/blocks/membership.js";
import { pemBytes } from "../../../topology/fabric/blocks/msp.js";
import { refersTo } from "../../../topology/fabric/endpoints.js";
import type { Action } from "../../action.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import { adminPortOf } from "./participation.js";
import { orderersOf, type PublishCrlsSpec } from "./publish-crls.js";

export interface RotateConsenterSpec
  extends Pick<PublishCrlsSpec, "orderers" | "relays" | "deadlineSeconds" | "genesisHashes"> {
  /** The orderer's name. */
  readonly name: string;
  /** Its new TLS certificate, PEM. */
  readonly certificate: string;
}

/**
 * Replaces the TLS certificate of a Raft consenter in all its channels. The orderer has already restarted with the new
 * key, so it runs as a follower, and the update takes no vote away from a channel.
 */
export const rotateConsenter: Action<RotateConsenterSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const orderer = spec.orderers.find(({ name }) => name === spec.name);
      if (!orderer) throw new Error(`${spec.name} is not an orderer`);
      const certificate = pemBytes(spec.certificate, `TLS certificate of ${spec.name}`);
      const admin = adminPortOf(orderer, secrets.clients, runtime);
      for (const channel of (await admin.channels()).others) {
        const orderers = await orderersOf(channel, spec, secrets, runtime);
        for (;;) {
          const { config, root } = configOf(await orderers.configBlock());
          const change = withConsenterCertificate(root, (address) => refersTo(address, orderer), certificate);
          if (!change) break;
          if ((await admin.channel(channel))?.consensusRelation === "consenter")
            throw new Error(
              `${channel}: ${spec.name} still uses its old TLS key. Run pulumi up without --target`,
            );
          await orderers.change(config, { ...change, what: `${spec.name} gets a new TLS certificate` });
        }
      }
    }),
};
