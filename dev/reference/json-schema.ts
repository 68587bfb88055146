import { z } from "zod";
import { stackSchema } from "../../src/config/schema.js";
import { metaOf } from "../../src/config/schema-walk.js";

type JsonSchema = z.core.JSONSchema.BaseSchema;

/** The form in which Pulumi stores a secret in a stack file. */
const encrypted = {
  type: "object",
  properties: { secure: { type: "string" } },
  required: ["secure"],
  additionalProperties: false,
} as const;

/** Returns the JSON Schema (draft 2020-12) of a stack file, for completion and validation in editors. */
export function stackFileJsonSchema(): Record<string, unknown> {
  const { properties = {}, required: _required } = inputSchema(stackSchema);
  return {
    $schema: "https://json-schema.org/draft/2020-12/schema",
    title: "Consortium stack file",
    description: "Pulumi.<stack>.yaml with keys in the `consortium` namespace.",
    type: "object",
    properties: {
      config: {
        type: "object",
        properties: Object.fromEntries(
          Object.entries(properties).map(([key, schema]) => [`consortium:${key}`, schema]),
        ),
        propertyNames: {
          anyOf: [
            { enum: Object.keys(properties).map((key) => `consortium:${key}`) },
            { pattern: "^(?!consortium:)[^:]+:" },
          ],
        },
      },
    },
    required: ["config"],
  };
}

function inputSchema(schema: z.core.$ZodType): JsonSchema {
  return z.toJSONSchema(schema, { io: "input", unrepresentable: "any", reused: "inline", override: adapt });
}

/** Adds the constraints that zod cannot convert to JSON Schema, and removes metadata that only findings use. */
function adapt({ zodSchema, jsonSchema }: { zodSchema: z.core.$ZodTypes; jsonSchema: JsonSchema }): void {
  const { secret, examples } = metaOf(zodSchema);
  delete jsonSchema.remedy;
  delete jsonSchema.secret;
  delete jsonSchema.projectFile;
  delete jsonSchema.material;
  delete jsonSchema.aliases;
  // zod omits the examples of a transformed field, because it treats them as output values. Restore them.
  if (examples !== undefined) jsonSchema.examples = [...examples];
  // An object schema with a preprocess transform also accepts a string shorthand, e.g. `orderer0: o1`.
  if (zodSchema instanceof z.ZodPipe && zodSchema.in instanceof z.ZodTransform) {
    const { $schema: _schema, ...long } = inputSchema(zodSchema.out);
    replace(jsonSchema, [{ type: "string" }, long]);
  }
  if (secret) {
    const { description: _description, ...plain } = jsonSchema;
    replace(jsonSchema, [plain, encrypted]);
  }
}

/** Replaces a schema with an `anyOf`, keeping its description. */
function replace(jsonSchema: JsonSchema, anyOf: readonly object[]): void {
  for (const key of Object.keys(jsonSchema)) if (key !== "description") delete jsonSchema[key];
  Object.assign(jsonSchema, { anyOf });
}
