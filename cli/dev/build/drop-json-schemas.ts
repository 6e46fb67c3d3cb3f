import type { Plugin } from "rolldown";

const REFUSE = `(() => { throw new Error("this bundle cannot print JSON Schema"); })`;

/** Every zod schema can print itself as JSON Schema, which only the terminal and the MCP server ask for. */
export const dropJsonSchemas: Plugin = {
  name: "drop-json-schemas",
  transform: {
    filter: { id: /zod[/\\]v4[/\\]classic[/\\]schemas\.js$/ },
    handler: (code) =>
      code
        .replace(/^ *inst\._zod\.processJSONSchema = .*;$/gm, "")
        .replace(/\bcreate\w+JSONSchemaMethod\(.*?\)/g, REFUSE),
  },
};
