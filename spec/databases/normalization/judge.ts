/** Asks the subject about one table, and holds its answers against the definitions. */
import { equal, holds, stringify } from "kata/harness";
import type * as Stub from "../../../katas/databases/normalization/stub.ts";
import { type Sketch, tableOf } from "./inputs.ts";
import { Definitions } from "./model.ts";

export type Question = "closures" | "keys" | "form" | "bcnf" | "third";

/** `names` stand for the letters of the sketch. */
export function judgesOf(
  subject: typeof Stub,
  sketch: Sketch,
  names: readonly string[] = sketch.columns.split(""),
): Record<Question, () => void> {
  const { columns } = sketch;
  const model = new Definitions(sketch);
  const table = (): Stub.Table => tableOf(sketch, (letter) => names[columns.indexOf(letter)]!);
  const wordOf = (set: readonly string[]): string =>
    set
      .map((name) => columns[names.indexOf(name)] ?? "?")
      .toSorted()
      .join("");

  const split = (name: "splitToBcnf" | "splitTo3nf", forms: Stub.NormalForm[]): string[] => {
    const words = subject[name](table()).map(wordOf).toSorted();
    const parts = words.map((word) => model.mask(word));
    const what = `${name}, which gave ${stringify(words)}`;
    equal(model.word(model.mask(words.join(""))), columns, `the columns of ${what}`);
    for (const [i, part] of parts.entries()) {
      const [about, form] = [`part "${words[i]}" of ${what}`, model.form(part)];
      equal(words[i], model.word(part), about);
      const isInside = parts.some((other, j) => i !== j && (part & ~other) === 0);
      holds(!isInside, about, "a part that no other contains", "one that another contains");
      holds(forms.includes(form), about, forms.join(" or "), form);
    }
    holds(model.isLossless(parts), what, "a lossless split", "parts whose join can invent rows");
    return words;
  };

  return {
    closures(): void {
      for (const set of model.subsets(model.all).slice(0, 32)) {
        const given = names.filter((_, i) => set & (1 << i));
        const actual = wordOf(subject.closure(given, table().dependencies));
        equal(actual, model.word(model.closure(set)), `the closure of "${model.word(set)}"`);
      }
    },
    keys(): void {
      const expected = model.keys(model.all).map((key) => model.word(key));
      equal(subject.candidateKeys(table()).map(wordOf).sort(), expected.sort(), "the keys");
    },
    form: () => equal(subject.normalForm(table()), model.form(model.all), "the normal form"),
    bcnf(): void {
      const words = split("splitToBcnf", ["BCNF"]);
      if (model.form(model.all) === "BCNF") equal(words, [columns], "splitToBcnf of a BCNF table");
    },
    third(): void {
      const words = split("splitTo3nf", ["3NF", "BCNF"]);
      const lost = model.lost(words.map((word) => model.mask(word)));
      equal(lost, [], `the dependencies that splitTo3nf loses with ${stringify(words)}`);
    },
  };
}
