/** Scripts of `document-store` for filters with many paths, and for the whole life of an index entry. */
import { awkward, call, FRAGILE_TEXT, type Script, type Step } from "kata/harness";
import type { Json, Scalar } from "../../../katas/databases/document-store/stub.ts";

const LOOKALIKES: Scalar[][] = [
  [true, "true", 1],
  ["a", "A", "a ", FRAGILE_TEXT],
  [1.5, 1, 2 ** 32 + 1],
  ["null", "[object Object]", "a,b"],
  awkward.longKeys(4_201),
];
const PATHS = ["tag", "part.length", "part.id", Array.from("abcdefghijkl").join(".")];

const at = (path: string, value: Json): Json =>
  path.split(".").reduceRight<Json>((inner, name) => ({ [name]: inner }), value);

const FIELDS = Array.from("abcdef");
const onesBut = (odd: string): Record<string, number> =>
  Object.fromEntries(FIELDS.map((name) => [name, name === odd ? 2 : 1]));

/** Each of six paths is the most selective in turn, and `id` is a path like any other. */
export const wideFilters: Script<{ readonly indexes: readonly string[] }, Step>[] = [
  FIELDS,
  ["id"],
  [],
].map((indexes) => ({
  setup: { indexes },
  steps: [
    ...FIELDS.map((name) => call("put", name, onesBut(name))),
    ...FIELDS.flatMap((name) => [call("find", onesBut(name)), call("find", { id: name, a: 1 })]),
  ],
}));

/** Arrays repeat a value, and the parent of the path has an index of its own. */
export const lives: Script<{ readonly indexes: readonly string[] }, Step>[] = PATHS.flatMap(
  (path) =>
    LOOKALIKES.map((values) => {
      const finds = values.map((value) => call("find", { [path]: value }));
      const put = (id: string, value: Json): Step => call("put", id, at(path, value));
      const writes = [
        put("a", [values[0]!, ...values]),
        put("b", [null, {}, "a", "b"]),
        call("createIndex", path),
        put("c", values[1]!),
        put("a", values[1]!),
        put("c", [values[0]!, ...values]),
        call("delete", "a"),
        call("delete", "c"),
      ];
      return { setup: { indexes: ["part"] }, steps: writes.flatMap((write) => [write, ...finds]) };
    }),
);
