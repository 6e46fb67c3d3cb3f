import { wordsOf } from "./words.ts";

const GRAMMAR = "a an and are at can do does for in is it of on or the to when with";
const PROSE = `${GRAMMAR} as be by each every from get has have if its one our per so that their them then
  there they this up we which who will you your`;
const CONTAINER = "cache data entry info list metadata record store";

/** Stop words by context: "table" is filler in `users_table`, but not in a question. */
const FILLER_WORDS = {
  prose: `${PROSE} into own than where`,
  question: `${PROSE} able about all allow also am any app assume but could d design expect give handle here
    how i include just know let ll m may me must my need number ok okay out over please re roughly s should some
    support system t talking tell us use want what would acceptable actually anybody anyone anything approximately
    around care ever fine matter maybe possible contain multiple several problem really somebody someone something
    suppose take think using worry`,
  search: `${GRAMMAR} between design difference explain how i my s should use versus vs what why work works`,
  box: `apache amazon aws google gcp azure cluster fleet group instance layer partition pool replica shard tier
    application cli console dashboard firmware gps laptop page panel portal sdk terminal ui`,
  data: `${CONTAINER} cached db hot row table`,
  cachedData: "cache cached copy hot",
  tableSuffix: `${CONTAINER} detail graph index item map meta`,
  tableHeading: `a an the this each every core main table collection entity model schema data database db column
    field erdiagram classdiagram`,
  column: "at id time timestamp uuid",
  path: "a an the by for me my of to api com data http public rest service v www",
  operationSuffix: "batch detail id info page request",
};
const SETS = new Map(
  Object.entries(FILLER_WORDS).map(([place, words]) => [place, new Set(words.split(/\s+/))]),
);

/** Whether a lowercase word is a stop word in this context. */
export function isFiller(word: string, place: keyof typeof FILLER_WORDS): boolean {
  return SETS.get(place)?.has(word) === true;
}

/** The words of prose that carry meaning, in lowercase. */
export function meaningfulWords(text: string): string[] {
  return wordsOf(text).filter((word) => !isFiller(word, "prose"));
}
