import type { BoxKind } from "../../../designs/task/capacities.ts";
import type { BoxVerdict } from "../../../designs/review/verdict/design-verdict.ts";
import { guessKind } from "../../../designs/sheet/drawing/guess-kind.ts";

const KIND_WORDS: Readonly<Partial<Record<BoxKind, readonly string[]>>> = {
  sql: ["db", "database"],
  kv: ["db", "database"],
  service: ["server"],
  balancer: ["lb"],
};

/** The boxes that a sentence names: in full, by a word that only one name has, or by a kind that only one is. */
export function namedBoxes(
  text: string,
  boxes: readonly Pick<BoxVerdict, "name" | "kind">[],
): string[] {
  const said = wordsOf(text);
  const inFull = boxes.filter(({ name }) =>
    ` ${said.join(" ")} `.includes(` ${wordsOf(name).join(" ")} `),
  );
  const termsOf = ({ name, kind }: (typeof boxes)[number]): string[] => [
    ...wordsOf(name),
    kind,
    ...(KIND_WORDS[kind] ?? []),
  ];
  const byWord = said.flatMap((word) => {
    const having = boxes.filter((box) => termsOf(box).includes(word));
    // "Postgres" names the one box of the kind sql.
    if (having.length === 0)
      having.push(
        ...boxes.filter(({ kind }) => kind === (guessKind(word) ?? guessKind(`${word}s`))),
      );
    return having.length === 1 ? having : [];
  });
  return [...new Set((inFull.length > 0 ? inFull : byWord).map(({ name }) => name))];
}

function wordsOf(text: string): string[] {
  return (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) =>
    word.replace(/(?<=...)s$/, ""),
  );
}
