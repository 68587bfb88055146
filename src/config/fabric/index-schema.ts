import { z } from "zod";

/** A CouchDB index of a chaincode. Without a matching index, a rich query scans all documents. */
export const index = z.strictObject({
  fields: z
    .array(z.string().min(1))
    .min(1)
    .meta({ description: "Document fields to index, in order.", examples: [["docType", "owner"]] }),
  ddoc: z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9_-]*$/, "letters, digits, - and _")
    .optional()
    .meta({
      description: "Design document name, as used in a query's `use_index`. Default: the index name.",
    }),
  collection: z
    .string()
    .min(1)
    .optional()
    .meta({ description: "Private data collection to index. Default: the channel's public state." }),
});

/** An index as written in the stack file. */
export type IndexSettings = z.output<typeof index>;
