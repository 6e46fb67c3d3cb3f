import type { Plugin } from "rolldown";

const REFUSE = `() => { throw new Error("this bundle cannot print YAML"); }`;

/** Reading YAML prints only a key that is itself a map or a list, as in `{{id}}`. */
const PRINT_KEY = `export function stringifyCollection(node) {
  if (node.items === undefined && "key" in node)
    return [node.key, node.value].filter((it) => it !== null).map(stringifyCollection).join(": ");
  if (node.items === undefined) return String(node);
  const [open, close] = node.constructor.tagName.endsWith(":seq") ? "[]" : "{}";
  const items = node.items.map(stringifyCollection).join(", ");
  return items === "" ? open + close : [open, items, close].join(" ");
}`;

/** The code that replaces a package's module, by how its path ends. */
const REPLACEMENTS: Readonly<Record<string, string>> = {
  "graphql/error/syntaxError.mjs": "export const syntaxError = (_, __, why) => new Error(why);",
  "graphql/jsutils/inspect.mjs": "export const inspect = String;",
  "stringify/stringify.js": "export const createStringifyContext = () => ({ options: {} });",
  "stringify/stringifyCollection.js": PRINT_KEY,
  "stringify/stringifyDocument.js": `export const stringifyDocument = ${REFUSE};`,
  "stringify/stringifyPair.js": `export const stringifyPair = ${REFUSE};`,
  "stringify/stringifyString.js": `export const stringifyString = ${REFUSE};`,
};

/** A page only reads OpenAPI and GraphQL, so it needs neither YAML's printer nor GraphQL's error reports. */
export const trimParsers: Plugin = {
  name: "trim-parsers",
  transform: {
    filter: { id: /node_modules[/\\](graphql|yaml)[/\\]/ },
    handler(code, id) {
      const path = id.replaceAll("\\", "/");
      const replaced = Object.entries(REPLACEMENTS).find(([ending]) => path.endsWith(ending));
      // Unmarked, this would keep the table of all kinds of node.
      return replaced?.[1] ?? code.replace("Object.keys(QueryDocumentKeys)", "/* @__PURE__ */ $&");
    },
  },
};
