/** Where each image on a server came from. */

import { z } from "zod";
import { readActions } from "./read.js";
import { ofType, revealSecrets, type State, serverOf } from "./resources.js";

/** An image that an update has delivered to a server. */
export interface DeliveredImage {
  readonly server: string | undefined;
  readonly id: unknown;
  /** By digest, if it was pulled. */
  readonly reference: string;
  /** Set if it was loaded over SSH. */
  readonly archived: Readonly<Record<"name" | "id" | "reference" | "archive", string>> | undefined;
  /** The server's registry logins. Empty unless the state is decrypted. */
  readonly logins: z.output<typeof logins>;
}

const logins = z.array(z.object({ address: z.string(), username: z.string(), password: z.string() }));

const loadSpec = z.object({
  server: z.object({ name: z.string() }),
  images: z.array(z.object({ name: z.string(), id: z.string(), reference: z.string(), archive: z.string() })),
});

export function readDeliveredImages(state: State): DeliveredImage[] {
  const loads = readActions<z.output<typeof loadSpec>>(state, "images:Load", loadSpec);
  return ofType(state, /:RemoteImage$/).map((one) => {
    const server = serverOf(one);
    const { name, imageId, repoDigest } = Object(revealSecrets({ ...one.inputs, ...one.outputs }));
    const provider = state.find(({ urn, id }) => one.provider === `${urn}::${id}`);
    // The SDK passes a provider's settings as JSON.
    const auth = revealSecrets(provider?.inputs?.registryAuth);
    return {
      server,
      id: imageId,
      reference: String(String(name).includes("@") ? name : repoDigest || name),
      archived: loads
        .flatMap(({ spec }) => (spec.server.name === server ? spec.images : []))
        .find(({ reference }) => reference === name),
      logins: logins.catch([]).parse(typeof auth === "string" ? JSON.parse(auth) : auth),
    };
  });
}
