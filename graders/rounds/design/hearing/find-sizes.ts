import { readBoard } from "../../../designs/sheet/edit/read-board.ts";
import { type Box, capacityOf } from "../../../designs/design/design.ts";
import type { BoxColumn } from "../../../designs/sheet/drawing/read-boxes.ts";
import { namedBoxes } from "../probes/named-boxes.ts";
import { cellText, type SheetEntry } from "../sheet-entries.ts";

/* Finds "6 machines", "3 shards", "2 replicas" and "partitioned by userID", and the box that each is about. */

type Cells = Partial<Record<BoxColumn, string>>;

const NUMBER_WORDS = "zero one two three four five six seven eight nine ten eleven twelve".split(
  " ",
);
const COUNT = String.raw`(?<![\w.,/$-])(\d{1,3}(?:,\d{3})+|\d{1,6}|${NUMBER_WORDS.slice(1).join("|")})(?![.,]?\d)`;
const UNITS: Readonly<Record<string, string>> = {
  machines: "machines?|servers?|instances?|nodes?|hosts?|pods?|workers?|brokers?",
  shards: "shards?|partitions?|(?<=shard.*)ways",
  copies: "replicas?|cop(?:y|ies)|standbys?|(?<=leader.*)followers?",
};
const NEW_CLAUSE = /[;\n]|[.,](?:\s|$)|(?<!primary|leader|master) and /i;
/** The count in such a clause is not one that the candidate wants. */
const DOUBT = /\b(?:not|never|if|instead of|too (?:few|many))\b|n['’]t\b/i;
const PARTITION_KEY =
  /\b(?:(?:shard|partition)(?:s|ed|ing)?(?: \w+){0,3}? by|(?:shard|partition)(?:ed)?(?: it)? on|(?:keyed|hashed) (?:by|on)|(?:shard|partition) key(?: is| of|:)?) (?:(?:a |the )?hash(?: of |\())?(?:the )?`?(\w+(?: id\b)?)/i;
/** Beside a count of shards, "by tweet id" is their key. Only an ID is taken, since "by default" is none. */
const SHORT_KEY =
  /\b(?:[Bb]y|[Oo]n|[Kk]ey(?: is|:)?) (?:(?:a |the )?hash(?: of |\())?(?:the )?`?((?:\w+[ _])?(?:id|ID)|\w+I[Dd])\b/;

/** The question about a box that is being discussed, if there is one. */
export interface SizeTopic {
  readonly box?: string | undefined;
  /** The cells that the question asks for, in its order. A bare answer, such as "6", fills these. */
  readonly asked?: readonly BoxColumn[] | undefined;
}

/** The entries for the sizes in a message. A clause that names no box is about the box before it. */
export function findSizes(
  message: string,
  sheet: string,
  { box, asked = [] }: SizeTopic,
): SheetEntry[] {
  const boxes = readBoard(sheet).boxes.filter((it) => capacityOf(it).dollarsPerMonth !== undefined);
  const topic = boxes.find(({ name }) => name === box);
  const found = new Map<Box, Cells>();
  let current = topic;
  let last: Cells = {};
  for (const clause of message.split(NEW_CLAUSE)) {
    const isSharding =
      (last.shards ?? last.copies) !== undefined || /\b(?:shards|partitions)\b/i.test(clause);
    const isShort = isSharding && !/index|sort|order|cluster|look|read|quer/i.test(clause);
    const [phrase = "", key] =
      PARTITION_KEY.exec(clause) ?? (isShort ? SHORT_KEY.exec(clause) : null) ?? [];
    const subject = clause.replace(phrase, phrase.replace(key ?? "", ""));
    // In an answer about one box, "6 servers" is its size, and does not name the service.
    const named = namedBoxes(
      topic ? subject.replace(/\b(?:server|worker)s\b/gi, "") : subject,
      boxes,
    );
    if (named.length > 0)
      current = named.length === 1 ? boxes.find(({ name }) => name === named[0]) : undefined;
    if (current === undefined || DOUBT.test(clause)) continue;
    const cells = cellsIn(clause, current, key);
    // In "20 web servers and 3 for the worker", the second count is of the same thing.
    const isElliptic =
      named.length === 1 && Object.keys(cells).length === 0 && last.machines !== undefined;
    last = isElliptic ? bareAnswer(clause, ["machines"]) : cells;
    found.set(current, { ...found.get(current), ...last });
  }
  const isSilent = [...found.values()].every((cells) => Object.keys(cells).length === 0);
  const hasKey = topic !== undefined && found.get(topic)?.["shard key"] !== undefined;
  const bare = DOUBT.test(message) || hasKey ? {} : bareAnswer(message, asked);
  // The reason for a key may count shards, as in "so that a booking stays on one shard".
  if (topic !== undefined && (isSilent || bare["shard key"] !== undefined)) found.set(topic, bare);
  return [...found].flatMap(([it, cells]) => entriesFor(sheet, it, cells));
}

/** Whether a message counts machines, shards or replicas, of whatever box. */
export function mentionsSize(message: string): boolean {
  const units = Object.values(UNITS).join("|");
  return new RegExp(String.raw`${COUNT} (?:[a-z]+ ){0,2}?(?:${units})\b`, "i").test(message);
}

function cellsIn(clause: string, box: Box, key: string | undefined): Cells {
  const isStore = capacityOf(box).role === "store";
  const cells: Cells = {};
  for (const [column, units] of Object.entries(UNITS)) {
    const pattern = new RegExp(
      String.raw`(add(?:ing)? )?(?:${COUNT}|(an?|another))( more)? (?:(?!shard|partition|of |with |per |each )[a-z]+ ){0,2}?(${units})\b`,
      "gi",
    );
    const [whole, add, digits, article, more] = [...clause.matchAll(pattern)].at(-1) ?? [];
    const isAdded = (add ?? more) !== undefined || /^another/i.test(article ?? "");
    const isBesidePrimary =
      column === "copies" &&
      /primary|leader|master|read replica|standby/i.test(clause) &&
      !/includ|count/i.test(clause);
    if (whole === undefined || (digits === undefined && !isAdded && !isBesidePrimary)) continue;
    if (!isStore && column === "shards") continue;
    // A service has no shards, so its replicas are its machines.
    const target =
      isStore || capacityOf(box).role === "broker" ? (column as BoxColumn) : "machines";
    const before = isAdded ? countOf(box, target) : Number(isBesidePrimary && isStore);
    if (before !== undefined) cells[target] = String(before + valueOf(digits ?? "1"));
  }
  if (isStore && box.shards === undefined && /\b(?:single|one) primary\b/i.test(clause))
    cells.shards ??= "1";
  const factor = /\b(?:rf|replication factor)(?: of |[ =:]+)(\d+)/i.exec(clause)?.[1];
  return {
    ...cells,
    ...(isStore && key && { "shard key": key }),
    ...(isStore && factor && { copies: factor }),
  };
}

/** "6", "4 x 3", "userID", or a calculation that ends in "so 75 with headroom". */
function bareAnswer(message: string, asked: readonly BoxColumn[]): Cells {
  if (asked[0] === "shard key") {
    const key = (/\bby (?:the )?`?(\w+(?: id\b)?)/i.exec(message) ??
      /^(?:on )?(?:the )?`?(\w+(?: id)?)`?(?:$|[.,?]| because| so )/i.exec(message))?.[1];
    return key === undefined ? {} : { "shard key": key };
  }
  const result = message.replace(/^.*(?:\b(?:so|say|gives|makes|need|to)\b|[=≈→])(?=\D*\d)/is, "");
  const figures = new RegExp(String.raw`${COUNT}(?![\w%/]| ?(?:[kmgt]b?|ms|per|a second)\b)`, "gi");
  const counts = [...result.replace(/(?<=\d) ?[x×] ?(?=\d)/, " ").matchAll(figures)];
  if (counts.length === 0 || counts.length > asked.length) return {};
  return Object.fromEntries(counts.map(([count], at) => [asked[at], String(valueOf(count))]));
}

function entriesFor(sheet: string, box: Box, said: Cells): SheetEntry[] {
  // Describing a store as it is must not replace its shards by machines, or "hotelID" by "hotel".
  const isOld = ([column, text]: [string, string]): boolean =>
    column === "shard key"
      ? box.shardKey.toLowerCase().replace(/[ _]?id$/, "") ===
        text.toLowerCase().replace(/[ _]?id$/, "")
      : column === "machines" &&
        capacityOf(box).role === "store" &&
        countOf(box, column) === Number(text);
  const cells: Cells = Object.fromEntries(Object.entries(said).filter((it) => !isOld(it)));
  // A store is sized by machines or by shards, so a new count of either replaces the other.
  const isResized =
    capacityOf(box).role === "store" && (cells.machines ?? cells.shards) !== undefined;
  const all = { ...(isResized && { machines: "", shards: "" }), ...cells };
  return (Object.entries(all) as [BoxColumn, string][])
    .map(([column, text]) => ({
      part: "box" as const,
      box: box.name,
      column,
      text,
      replaces: cellText(sheet, box.name, column),
    }))
    .filter(({ text, replaces }) => text !== "" || replaces !== "");
}

function countOf({ shards, copies }: Box, column: BoxColumn): number | undefined {
  if (column !== "machines") return column === "shards" ? shards : copies;
  return shards === undefined || copies === undefined ? undefined : shards * copies;
}

function valueOf(count: string): number {
  const spelled = NUMBER_WORDS.indexOf(count.toLowerCase());
  return spelled > 0 ? spelled : Number(count.replaceAll(",", ""));
}
