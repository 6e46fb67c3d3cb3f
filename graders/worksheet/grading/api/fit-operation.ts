import type { Operation } from "../../definition/system.ts";
import { readHead } from "./read-head.ts";
import { classesOf, isPlainVerb, nameWords } from "./verbs.ts";
import type { MethodClass, OperationHead, WrittenOperation } from "./written-operation.ts";

/** A definition's operation, with its parsed model line. */
interface Wanted extends Operation {
  readonly model: OperationHead | undefined;
  readonly classes: readonly MethodClass[];
  /** Verbs that say more than a method does: `join`, but not `add`. */
  readonly specificVerbs: readonly string[];
  readonly known: ReadonlySet<string>;
}

/**
 * Scores how well a written line matches an operation, or 0 for no match. A line needs both the
 * right resource and the right action: `GET /tweets/{id}` does not search, and `POST
 * /rides/{id}/complete` does not book.
 */
export function fitOperation(operation: Operation): (line: WrittenOperation) => number {
  const { verbs, nouns, objects, http, signature } = operation;
  const model = readHead(http);
  const wanted: Wanted = {
    ...operation,
    model,
    classes: model?.classes ?? classesOf(nameWords(signature.split("(")[0] ?? "")),
    specificVerbs: verbs.filter((verb) => !isPlainVerb(verb)),
    known: new Set([...verbs, ...nouns, ...objects].flatMap(nameWords)),
  };
  return (line) => fitByVerb(line, wanted) || fitByResource(line, wanted);
}

/** Matches `cancelRide` or `POST /shorten`, but not a verb on another resource: `searchUsers`. */
function fitByVerb(
  line: WrittenOperation,
  { nouns, objects, specificVerbs, known, classes }: Wanted,
): number {
  const { words, method } = line;
  const last = nameWords(line.segments.at(-1) ?? "");
  const things = [...nouns, ...objects].filter((noun) => !specificVerbs.includes(noun));
  const isAboutIt =
    hasAny(words, things) || words.every((word) => known.has(word) || isPlainVerb(word));
  if (!hasAny(words, specificVerbs) || !isAboutIt || !last.some((word) => known.has(word)))
    return 0;
  // A read changes nothing and a delete creates nothing, whatever the path says.
  const actions = method === undefined ? classesOf(words) : line.classes;
  if (actions.includes("read") && !classes.every((kind) => kind === "read" || kind === "stream"))
    return 0;
  if (actions.includes("delete") && !classes.includes("delete")) return 0;
  return hasAny(last, specificVerbs) ? 3.5 : 3;
}

/** `DELETE /follows/{id}`, `getFeed`; with a cue, `GET /tweets?q=`. */
function fitByResource(line: WrittenOperation, wanted: Wanted): number {
  const { nouns, objects, verbs, specificVerbs, cues, model, classes } = wanted;
  // `/users/search` ends in our noun, but that is a verb, and fitByVerb found it to be about users.
  const isOtherResource =
    classes.includes("read") &&
    line.words.length > 1 &&
    specificVerbs.includes(line.segments.at(-1) ?? "");
  if (isOtherResource || !matchesAction(line, wanted) || confusesItemAndCollection(line, wanted))
    return 0;
  const [subject = "", target = ""] = (line.segments.at(-1) ?? "").split(PREPOSITION);
  const head = headOf(subject);
  const isCued = hasAny(nameWords(line.input), [...specificVerbs, ...cues]);
  const isBareItem = [line, model].every(
    (it) => it?.item !== undefined && it.item === it.segments[0],
  );
  const fits =
    isBareItem ||
    hasAny(head, nouns) ||
    (isCued && hasAny(head, objects)) ||
    (hasAny(nameWords(target), objects) && hasAny(line.words.slice(0, 1), verbs));
  if (!fits) return 0;
  const isSameMethod = line.classes.some((kind) => classes.includes(kind));
  return 2 + (isCued ? 0.4 : 0) + (isSameMethod ? 0.2 : 0) + (hasAny(head, nouns) ? 0.1 : 0);
}

const PREPOSITION = /(?:By|For|To|From|Of|In)(?=[A-Z])|[_ -](?:by|for|to|from|of|in)[_ -]/;
/** Suffixes that do not change what a name refers to: `chatInfo`. */
const FILLER_WORDS: ReadonlySet<string> = new Set([
  "page",
  "info",
  "detail",
  "id",
  "request",
  "batch",
]);

/** What a name is about: `getTweetLikes` is about likes, `createPost` about a post. */
function headOf(name: string): string[] {
  const words = nameWords(name);
  const head =
    words.findLast((word) => !isPlainVerb(word) && !FILLER_WORDS.has(word)) ?? words.at(-1);
  // `upload-url` and `short-link` are about both of their words.
  return head === "url" || head === "link" ? words.slice(-2) : [head ?? ""];
}

/**
 * Detects an item used for a collection or vice versa: `/tweets/{id}` does not list or create
 * tweets, and `/videos` does not play one.
 */
function confusesItemAndCollection(
  { form, item, segments }: WrittenOperation,
  { model, http, classes }: Wanted,
): boolean {
  const last = segments.at(-1) ?? "";
  if (form !== "http" || !/[^su]s$/.test(last)) return false;
  const isPaged = /\b(?:cursor|limit)\b/.test(http);
  if (item === undefined)
    return (
      !isPaged &&
      !writes(classes) &&
      /\{\w+\}/.test(http.split(/[?]|->/)[0] ?? "") &&
      segments.length === 1
    );
  const isOwnId = nameWords(item).every((word) => word === "id" || nameWords(last).includes(word));
  return isOwnId && model?.item === undefined && (isPaged || creates(http));
}

/** Whether the method, or the verb of a call, does what the operation does. */
function matchesAction(
  { classes: actions, words, method }: WrittenOperation,
  { classes, known, http }: Wanted,
): boolean {
  // A name without a verb, `homeFeed()`, reads; one with an unknown verb, `pinMessage()`, does not.
  if (actions.length === 0) return classes.includes("read") && known.has(words[0] ?? "");
  if (classes.includes("delete") || actions.includes("delete"))
    return classes.includes("delete") && actions.includes("delete");
  if (!writes(classes))
    return !writes(actions) && (actions.includes("read") || classes.includes("stream"));
  // POST, PUT and PATCH are interchangeable, except that an edit does not create anything.
  const isEdit = method === undefined ? !actions.includes("create") : method === "PATCH";
  return writes(actions) && !(isEdit && creates(http));
}

function writes(classes: readonly MethodClass[]): boolean {
  return classes.includes("create") || classes.includes("update");
}

function creates(http: string): boolean {
  return /-> ?20[12]\b/.test(http);
}

function hasAny(words: readonly string[], phrases: readonly string[]): boolean {
  return phrases
    .map(nameWords)
    .some((phrase) => phrase.length > 0 && phrase.every((word) => words.includes(word)));
}
