import { expect, test } from "vitest";
import { findSystems } from "../../../../graders/designs/problem/find-systems.ts";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { readIndex } from "../../../../graders/katas/catalog/read-index.ts";
import { readBuiltIndex } from "./built-index.ts";
import { excerptOf } from "./excerpt.ts";
import { groupMatches } from "./group-matches.ts";
import { indexLibrary } from "./index-library.ts";
import { indexNames } from "./index-names.ts";
import { KNOWN_NAMES } from "./known-names.ts";
import { SIMILAR_NAMES } from "./similar-names.ts";
import { readLessons } from "./lesson-passages.ts";
import { readManualAndAnswers } from "./manual-and-answers.ts";
import { readExercises } from "./read-exercises.ts";

const library = { root: PACKAGE_ROOT };
const passages = [
  ...(await readExercises(library, await readIndex(library))),
  ...readLessons(PACKAGE_ROOT),
  ...readManualAndAnswers(),
];
const search = indexLibrary(passages);
const byName = indexNames(passages);

test.each([
  ["hot key", "/lessons/partitioning/hot-keys"],
  ["what is consistent hashing?", "/lessons/partitioning/consistent-hashing"],
  ["postgres vs cassandra", "/lessons/technologies/cassandra/why-cassandra-and-not-postgresql"],
  ["cassandara", "/lessons/technologies/cassandra"],
  ["idempotancy keys", "/katas/idempotency-keys"],
  ["partitions", "/lessons/partitioning"],

  ["dynamodb limits", "/lessons/technologies/dynamodb/limits"],
  ["stale refull", "/lessons/caching/the-stale-refill"],
  ["upsert", "/lessons/transactions/retries-and-idempotency-keys"],
  ["2PC", "/lessons/transactions/two-phase-commit"],
  ["multi-master", "/katas/multi-leader"],
  ["load balancer", "/lessons/load-balancing"],
  ["lru cache", "/katas/lru-cache"],
  ["install from a tarball", "/manual/guide/getting-started:install"],
  ["how is my design graded", "/manual/reference/design-grading"],
])("“%s” leads first to %s", (query, address) => {
  expect(search(query)[0]?.passage.address).toBe(address);
});

test.each([
  ["what is a shard", "partitioning"],
  ["What's an outbox?", "transactions|messaging"],
])("“%s” leads first to a lesson that defines the word", (query, lesson) => {
  expect(search(query)[0]?.passage.address).toMatch(new RegExp(`^/lessons/(${lesson})`));
});

test("the manual is found beside a lesson on the same word", () => {
  const manual = groupMatches(search("backup"), new Set()).find(({ kind }) => kind === "manual");
  expect(manual?.results.map(({ address }) => address)).toContain(
    "/manual/reference/files:a-backup-of-your-work",
  );
});

test.each(["cache", "clock", "queue", "scheduler"])(
  "“%s” has the pages for authors only in a last group of their own",
  (query) => {
    const groups = groupMatches(search(query), new Set());
    const forAuthors = /^\/manual\/.*(architecture|authoring|internals|harness|worksheet-format)/;
    const leadingThere = groups.filter(({ results }) =>
      results.some(({ address }) => forAuthors.test(address)),
    );
    expect(leadingThere.map(({ kind }) => kind)).toEqual(["authoring"]);
    expect(groups.at(-1)?.kind).toBe("authoring");
    expect(groups.length).toBeGreaterThan(1);
  },
);

test("an author finds a name from the harness", () => {
  const [first] = groupMatches(search("everyCrashPoint"), new Set());
  expect(first?.results[0]?.address).toMatch(/^\/manual\/authoring\/harness.*everycrashpoint/);
});

test.each(["", "the", "(*"])("“%s” finds nothing", (query) => {
  expect(search(query)).toEqual([]);
});

test.each([
  ["design uber", "uber", "same"],
  ["Ticketmaster", "ticket-booking", "same"],
  ["how would I build an app like instagram?", "photo-sharing", "same"],
  ["instagarm", "photo-sharing", "same"],
  ["googledocs", "collaborative-editor", "same"],
  ["distributed task scheduler", "job-scheduler", "same"],
  ["Splitwise", "expense-split", "same"],
  ["Strava", "uber", "similar"],
  ["Uber Eats", "uber", "similar"],
  ["Dropbox for musicians", "file-sync", "similar"],
])("“%s” leads first to %s, as %s", (query, name, fit) => {
  expect(search(query)[0]).toMatchObject({ passage: { name }, fit });
});

test.each(["striping", "signal handler", "black box"])(
  "“%s” is not taken for a product",
  (query) => {
    expect(search(query).filter(({ fit }) => fit === "same")).toEqual([]);
  },
);

test.each(["zzzzqq", "Welp"])("“%s” matches nothing, and gets often asked problems", (query) => {
  expect(search(query).map(({ passage, fit }) => [passage.kind, fit])).toEqual(
    Array(3).fill(["design", "none"]),
  );
});

test("every known name leads to all the pages of its row", () => {
  for (const { names, same = "", similar = "" } of [...KNOWN_NAMES, ...SIMILAR_NAMES]) {
    const wanted = `${same} ${similar}`.match(/\S+/g)?.map((address) => `/${address}`);
    for (const name of names.split(", ")) {
      const named = byName.whole(name).map(({ passage }) => passage.address);
      expect(named, name).toEqual(expect.arrayContaining(wanted!));
      const fits = byName
        .whole(name)
        .filter(({ passage }) => similar.split(" ").includes(passage.address.slice(1)));
      expect(
        fits.filter(({ fit }) => fit !== "similar"),
        name,
      ).toEqual([]);
    }
  }
});

test("every system can be found by its stages, requests and deep dives, and no figure shows raw", () => {
  const answers = passages.filter(({ kind }) => kind === "walk-through");
  for (const part of [/\/1:explanation$/, /\/1:fix-/, /\/request:/, /\/deep-dives:/]) {
    const systems = answers.filter(({ address }) => part.test(address)).map((it) => it.system);
    expect(new Set(systems).size, part.source).toBe(findSystems(PACKAGE_ROOT).size);
  }
  const raw = answers.filter(({ heading, text }) => /\{\{|\uFFFC/.test(heading + text));
  expect(raw).toEqual([]);
});

test("a system that the plan holds back is listed once, without a heading or an excerpt", () => {
  const ofUber = (heldBack: string[]) =>
    groupMatches(search("geohash drivers"), new Set(heldBack))
      .flatMap(({ results }) => results)
      .filter(({ address }) => address.startsWith("/designs/uber/"));
  expect(ofUber([]).length).toBeGreaterThan(1);
  expect(ofUber(["uber"])).toEqual([
    { isHeldBack: true, page: "Uber", fit: "words", address: ofUber([])[0]?.address },
  ]);
});

test("an excerpt starts with the sentence whose words stand together, and marks their other forms", () => {
  const text = `A key comes first. ${"Then comes filler. ".repeat(30)}So hot keys come last.`;
  const excerpt = excerptOf(text, ["hot", "key"]);
  expect(excerpt[0]?.text).toBe("So");
  expect(excerpt.filter(({ isMatch }) => isMatch).map((it) => it.text)).toEqual(["hot", "keys"]);
});

test("the build's index, extended by further passages, finds what a new index finds", () => {
  const built = readBuiltIndex(PACKAGE_ROOT)!;
  const all = [...built.passages, ...readManualAndAnswers()];
  const extended = indexLibrary(all, built.words);
  const top = (find: typeof search, query: string) =>
    find(query)
      .slice(0, 5)
      .map(({ passage }) => passage.address);
  for (const query of ["hot key", "cassandara", "bubblewrap", "doordash"])
    expect(top(extended, query)).toEqual(top(search, query));
});
