import fc from "fast-check";
import { expect, test } from "vitest";
import { isFiller, meaningfulWords } from "./filler-words.ts";
import { includesName, isPlural, nameWords, singular, stemOf } from "./names.ts";
import { plainWords } from "./words.ts";

const NOUNS =
  `cache/caches phrase/phrases lease/leases database/databases size/sizes status/statuses bus/buses
  alias/aliases address/addresses batch/batches inbox/inboxes index/indexes index/indices entry/entries trie/tries
  cookie/cookies movie/movies id/ids ad/ads url/urls api/apis gpu/gpus sku/skus analysis/analyses shelf/shelves
  archive/archives person/people child/children canvas/canvases schema/schemas quiz/quizzes`
    .split(/\s+/)
    .map((pair) => pair.split("/") as [string, string]);

test.each(NOUNS)("%s is the singular of %s", (one, many) => {
  expect([singular(one), singular(many)]).toEqual([one, one]);
  expect([isPlural(`users_${one}`), isPlural(`user_${many}`)]).toEqual([false, true]);
});

test("a word that is no plural stays as it is", () => {
  const words = "data metadata media redis postgres dns sms news series ms we constructor 注文";
  expect(words.split(" ").map(singular).join(" ")).toBe(words);
});

test.each([
  ["X-Request-IDs", "x request ids"],
  ["shortURLsByUser", "short urls by user"],
  ["APIGateway", "api gateway"],
  ["the user's p99 is 99.9", "the user p99 is 99.9"],
  ["'Größe' (S3)", "größe s3"],
  ["--", ""],
])("%s is split into %j", (name, words) => {
  expect(plainWords(name)).toBe(words);
});

test("a name has the same words in every style, and with any of them in the plural", () => {
  const style = fc.constantFrom<(words: string[]) => string>(
    (words) => words.join("-"),
    (words) => words.join("_").toUpperCase(),
    (words) => words.map((it) => it[0]!.toUpperCase() + it.slice(1)).join(""),
  );
  const nouns = fc.array(fc.tuple(fc.constantFrom(...NOUNS), fc.nat(1)));
  fc.assert(
    fc.property(nouns, style, (picked, write) => {
      const name = write(picked.map(([forms, form]) => forms[form]!));
      expect(nameWords(name)).toEqual(picked.map(([[one]]) => one));
    }),
    { seed: 1 },
  );
});

test("a name includes only whole words", () => {
  expect(includesName("click_count", "Clicks")).toBe(true);
  expect(includesName("discount", "count")).toBe(false);
});

test.each(["cache caches cached caching", "retry retries retried", "shop shops shopping"])(
  "%s share a stem",
  (forms) => expect(new Set(forms.split(" ").map(stemOf)).size).toBe(1),
);

test("filler depends on its place", () => {
  expect([isFiller("table", "data"), isFiller("table", "question")]).toEqual([true, false]);
  expect(meaningfulWords("It has the feeds of each user")).toEqual(["feeds", "user"]);
});
