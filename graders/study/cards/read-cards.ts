import { existsSync, readdirSync } from "node:fs";
import { dirname } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { cardsFile, kataPaths } from "../../katas/catalog/paths.ts";
import { readIndex } from "../../katas/catalog/read-index.ts";
import { readInput } from "../../files/read-input.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Library } from "../../model/pack.ts";
import { JUDGMENT } from "../syllabus/card-topic.ts";
import { type Card, CardEntry } from "./card.ts";

/** By the text of their file. Parsing the YAML takes most of the time of reading cards again. */
const parsedCards = new Map<string, readonly z.infer<typeof CardEntry>[]>();

/**
 * Every card in the collection: judgment cards first, then those of chapters, then those of katas.
 * @throws KataError `content-broken`
 */
export async function readCards(library: Library): Promise<Card[]> {
  const { root } = library;
  const katas = (await readIndex({ root })).filter(({ status }) => status !== "draft");
  // A chapter may have a lesson and cards, but no katas.
  const katasDir = dirname(cardsFile(root));
  const folders = existsSync(katasDir) ? readdirSync(katasDir).toSorted() : [];
  const chapters = [...new Set([...katas.map(({ chapter }) => chapter), ...folders])];
  return [
    ...readFile(cardsFile(root), JUDGMENT),
    ...chapters.flatMap((chapter) => readFile(cardsFile(root, chapter), chapter)),
    ...katas.flatMap(({ chapter, slug }) =>
      readFile(kataPaths(root, chapter, slug).cards, chapter, slug),
    ),
  ];
}

function readFile(file: string, chapter: string, kata?: string): Card[] {
  if (!existsSync(file)) return [];
  const owner = kata ?? chapter;
  try {
    const text = readInput(file, MAX_BYTES.cards).toString();
    const cards = parsedCards.get(text) ?? CardEntry.array().parse(parse(text));
    parsedCards.set(text, cards);
    return cards.map((card) => ({ ...card, id: `${owner}/${card.id}`, chapter, kata }));
  } catch (error) {
    const why = `${file}: ${error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message}`;
    throw new KataError("content-broken", { slug: owner, why }, error);
  }
}
