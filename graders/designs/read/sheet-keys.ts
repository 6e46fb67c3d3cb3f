import type { System } from "../definition/system.ts";
import type { Worksheet } from "../document/parse-worksheet.ts";
import { judgeApi } from "../api/judge-api.ts";
import { parseOperations } from "../api/parse-operations.ts";
import { judgeDataModel } from "../data-model/judge-data-model.ts";
import { normalizeName } from "../data-model/match-entities.ts";
import { parseEntities } from "../data-model/parse-entities.ts";
import type { SheetKeys } from "../graph/design.ts";

export interface SheetTables extends SheetKeys {
  /** What the candidate has called each entity's table. */
  readonly tableNames: ReadonlyMap<string, string>;
}

/** A design is often judged again with the same tables and operations. */
const latest = new WeakMap<System, { model: string; api: string; keys: SheetTables }>();

/** The columns of the sheet's own tables, and the text of its own operations. */
export function sheetKeys(system: System, { slots }: Worksheet): SheetTables {
  const [model = "", api = ""] = (["dataModel", "api"] as const).map((id) => slots.get(id)?.body);
  const known = latest.get(system);
  if (known?.model === model && known.api === api) return known.keys;
  const keys = readKeys(system, model, api);
  latest.set(system, { model, api, keys });
  return keys;
}

function readKeys({ entities, operations }: System, model: string, api: string): SheetTables {
  const written = parseEntities(model, 1);
  const matched = judgeDataModel(model, 1, entities, { counts: new Map() }).entities.flatMap(
    ({ id, line, evidence }) => {
      const table = written.find((it) => it.line === line && it.name === evidence);
      return table === undefined ? [] : [[id, table] as const];
    },
  );
  const named = [
    ...written.map((table) => [normalizeName(table.name), table] as const),
    ...matched,
  ];
  const lines = new Map(parseOperations(api, 1).map((it) => [it.line, it]));
  // A header that all operations take is often stated once, on a line of its own.
  const forAll = api
    .split("\n")
    .filter((text) => /\b(?:all|every|each)\b|\bheaders?\b/i.test(text) && !/\//.test(text));
  return {
    tableNames: new Map(matched.map(([id, { name }]) => [id, name])),
    contents: new Map(
      entities.map(({ id, columns }) => [
        id,
        columns
          .filter(({ key }) => key !== "pk" && key !== "unique")
          .flatMap(({ name, synonyms }) => [name, ...synonyms]),
      ]),
    ),
    tables: new Map(
      named.map(([id, { columns }]) => [
        id,
        columns.map(({ name, isUnique }) => ({
          name: normalizeName(name),
          written: name.replace(/\W/g, "_"),
          isUnique,
        })),
      ]),
    ),
    operations: new Map(
      judgeApi(api, 1, operations).operations.flatMap(({ id, line }) => {
        const operation = lines.get(line ?? 0);
        if (operation === undefined) return [];
        const all = [operation.all.text, ...forAll].join("\n");
        const input = [operation.text.replace(/(?:->|→|=>).*/, ""), operation.input].join("\n");
        return [[id, { input, all }] as const];
      }),
    ),
  };
}
