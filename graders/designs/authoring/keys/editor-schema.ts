import { z } from "zod";
import { API_PARTS } from "./api-keys.ts";
import { CONDITION_PARTS } from "./condition-keys.ts";
import { DESIGN_PARTS } from "./design-keys.ts";
import { INTERVIEW_PARTS } from "./interview-keys.ts";
import type { DescribedPart } from "./part.ts";
import { REQUEST_PARTS } from "./request-keys.ts";
import { TABLE_PARTS } from "./table-keys.ts";
import { DEFINITION, TASK_PARTS } from "./task-keys.ts";
import { FLOW_PARTS } from "./flow-keys.ts";

/* Builds the JSON Schema for editors. Its descriptions are not in the zod schemas, so that only authors load them. */

export type JsonSchema = z.core.JSONSchema.JSONSchema;

/** Every part of a definition, by the section of the reference that lists it. */
export const PARTS_BY_TOPIC: Readonly<Record<string, readonly DescribedPart[]>> = {
  task: TASK_PARTS,
  tables: [...TABLE_PARTS, ...FLOW_PARTS],
  api: API_PARTS,
  design: DESIGN_PARTS,
  requests: REQUEST_PARTS,
  conditions: CONDITION_PARTS,
  interview: INTERVIEW_PARTS,
};

const COMMENT_KEY = "^//";

/** The JSON Schema of a definition file. Every part except the root is under `definitions`, keyed by `idOf`. */
export function editorSchema(): JsonSchema {
  const parts = Object.values(PARTS_BY_TOPIC).flat();
  const ids = z.registry<{ id: string }>();
  for (const part of parts) if (part !== DEFINITION) ids.add(part.schema, { id: idOf(part) });
  const schema: JsonSchema = z.toJSONSchema(DEFINITION.schema, {
    target: "draft-7",
    io: "input",
    metadata: ids,
    override: ({ zodSchema, jsonSchema }) => {
      allowComments(jsonSchema);
      explainPattern(zodSchema, jsonSchema);
      // Remove the safe-integer bounds that zod adds to every integer.
      if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum;
      if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum;
    },
  });
  for (const part of parts) describe(part, schemaOf(part, schema));
  return {
    $comment: "kata writes this file, and `kata worksheet verify` updates it. Do not edit it.",
    // kata's parser accepts comments and trailing commas. These keywords tell VS Code not to flag them.
    allowComments: true,
    allowTrailingCommas: true,
    ...schema,
  };
}

/** A part's ID, such as `order-of-steps`. Also the anchor of its heading in the reference. */
export function idOf({ title }: DescribedPart): string {
  return title.toLowerCase().replaceAll(" ", "-");
}

export function schemaOf(part: DescribedPart, whole: JsonSchema): JsonSchema {
  const definitions = whole["definitions"] as Record<string, JsonSchema>;
  const schema = part === DEFINITION ? whole : definitions[idOf(part)];
  if (schema === undefined) throw new Error(`No key of a definition holds a "${part.title}".`);
  return schema;
}

function describe({ title, keys }: DescribedPart, schema: JsonSchema): void {
  const described = Object.entries(keys).map(([key, description]) => [
    key,
    {
      ...(schema.properties?.[key] as JsonSchema),
      description,
      markdownDescription: description,
    },
  ]);
  schema.title = title;
  const undescribed = Object.entries(schema.properties ?? {}).filter(([key]) => !(key in keys));
  schema.properties = Object.fromEntries([...described, ...undescribed]);
}

function allowComments(schema: JsonSchema): void {
  if (schema.type !== "object") return;
  schema.patternProperties = { [COMMENT_KEY]: {} };
  const names = schema.propertyNames;
  if (typeof names === "object" && names.anyOf === undefined)
    schema.propertyNames = { anyOf: [names, { pattern: COMMENT_KEY }] };
}

/** Adds a readable error message to a pattern, for VS Code to show instead of the regular expression. */
function explainPattern(type: z.core.$ZodType, schema: JsonSchema): void {
  if (schema.pattern === undefined) return;
  const message = z.safeParse(type, "?").error?.issues[0]?.message;
  if (message?.startsWith("must") === true) schema["patternErrorMessage"] = `This ${message}.`;
}
