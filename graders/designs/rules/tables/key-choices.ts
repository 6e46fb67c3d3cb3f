import type { BoundModel, Placement } from "../../design/bound-model.ts";
import type { Choice } from "../../design/choice.ts";
import { ANSWER_LINES, keyText } from "../../sheet/tables/answer-lines.ts";
import { placeCopy } from "../../sheet/tables/bind-model.ts";
import { nameFit } from "../../sheet/tables/match-entities.ts";
import { adding } from "../../sheet/tables/table-text.ts";
import { type KeyedRead, playsAny, usedLength } from "./keyed-reads.ts";
import { dataWords } from "./missing-data.ts";

const MAX_OWN_KEYS = 2;
const MAX_OTHER_TABLES = 2;
const MAX_NEW_KEYS = 4;

/** The ways to find a read's rows: a key that exists, a new key, or a scan. Right and wrong ones look alike. */
export function keyChoices(model: BoundModel, read: KeyedRead, placement: Placement): Choice[] {
  const { request, hop } = read;
  const { table } = placement;
  const own = table.keys
    .slice(0, MAX_OWN_KEYS)
    .map((key) =>
      adding(
        model,
        table,
        ANSWER_LINES.key(request, table.name, key),
        `Through its ${keyText(key)}`,
      ),
    );
  const added = newKeys(read, placement).map((columns) => {
    const list = `(${columns.join(", ")})`;
    return hop.to.kind !== "sql"
      ? adding(
          model,
          table,
          ANSWER_LINES.secondTable(request, table.name, columns),
          `Through a second table, keyed by ${list}`,
        )
      : adding(
          model,
          table,
          ANSWER_LINES.index(request, table.name, columns),
          `Through a new index on ${list}`,
        );
  });
  const scan = adding(model, table, ANSWER_LINES.scan(request, table.name), "By reading every row");
  return [...own, ...otherTables(model, read, placement), ...added, scan];
}

/** The ways to tell the rows of one parent apart, and the answer that there is only one row. */
export function sortKeyChoices(
  model: BoundModel,
  { request }: KeyedRead,
  placement: Placement,
): Choice[] {
  const { table } = placement;
  const parent = table.keys.find(({ kind }) => kind === "primary")?.columns ?? [];
  const wider = likelyColumns(placement, (name) => !parent.includes(name)).map((name) => {
    const columns = [...parent, name];
    const answer = `The primary key is (${columns.join(", ")})`;
    return adding(model, table, ANSWER_LINES.primaryKey(table.name, columns), answer);
  });
  const oneRow = ANSWER_LINES.oneRow(request, table.name);
  return [...wider, adding(model, table, oneRow, "Nothing, since one row holds them all")];
}

/** Tables that would serve the read, but whose names do not say that they hold this data. */
function otherTables(model: BoundModel, read: KeyedRead, { entity }: Placement): Choice[] {
  const bound = [...model.placements.values()].flat().filter((it) => it.entity.required);
  const identity = entity.columns.filter(({ key }) => key === "pk");
  const unclear = model.tables.filter(
    (table) =>
      !bound.some((it) => it.table === table) &&
      model.entities.every((it) => nameFit(it, table) < 2),
  );
  return unclear
    .map((table) => placeCopy(model, entity, table))
    .filter((copy) => identity.some(({ name }) => copy.roles.has(name)))
    .filter((copy) => copy.table.keys.some((key) => usedLength(read, copy, key) > 0))
    .slice(0, MAX_OTHER_TABLES)
    .map(({ table }) =>
      adding(
        model,
        table,
        ANSWER_LINES.copy(table.name, dataWords(entity)),
        `Through the table ${table.name}, which holds the same data`,
      ),
    );
}

function newKeys({ lookup }: KeyedRead, placement: Placement): string[][] {
  const { table, roles } = placement;
  const order = roles.get(lookup.order ?? "")?.name;
  const leads = table.keys.filter((it) => it.partitionLength === 1).map((it) => it.columns[0]);
  const isSought = (name: string): boolean => playsAny(placement, name, lookup.by);
  return likelyColumns(placement, (name) => !leads.includes(name), isSought).map((name) =>
    order === undefined || order === name ? [name] : [name, order],
  );
}

/** The few columns that somebody might key a table by, in the order of the table. */
function likelyColumns(
  { entity, table, roles }: Placement,
  isOffered: (name: string) => boolean,
  isNeeded: (name: string) => boolean = () => false,
): string[] {
  const ours = entity.columns.flatMap(({ name, key }) => (key && roles.get(name)?.name) ?? []);
  const rank = (name: string): number =>
    isNeeded(name) ? 0 : ours.includes(name) || /(?:id|at|time|seq|ts)$/i.test(name) ? 1 : 2;
  const names = table.columns.map(({ name }) => name).filter(isOffered);
  const likeliest = names.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_NEW_KEYS);
  return names.filter((name) => likeliest.includes(name));
}
