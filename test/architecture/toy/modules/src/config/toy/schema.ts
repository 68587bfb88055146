import { z } from "zod";
import { name } from "../server-schema.js";

/** The schema of a toy network, whose members each keep a counter. */
export const toy = z.strictObject({
  members: z
    .record(name, z.strictObject({ server: name.meta({ description: "Server that the member runs on." }) }))
    .meta({ description: "Members by name." }),
});

/** Toy network settings with defaults applied. */
export type ToySettings = z.output<typeof toy>;
