import {
  dateOf,
  defaultAheadDate,
  findDeck,
  isCalendarDate,
  isInDeck,
  lessonsInPlanOrder,
  MAX_PER_SESSION,
  planCards,
  ratingChoices,
  readCardCollection,
  describeReading,
  subjectOf,
  type Card,
  describeProblem,
  isOfPack,
  nameOfId,
  readPackLessons,
  titleWithPack,
} from "../../../../graders/study/index.ts";
import type { AskedCard, CardQueue, ChapterCards, QueueRequest } from "../../api/cards.ts";
import type { LocalContext } from "../local-context.ts";

export async function readChapters(ctx: LocalContext): Promise<ChapterCards[]> {
  const collection = await readCardCollection(ctx);
  const { cards } = await planCards(collection, {}, ctx.now());
  const today = dateOf(ctx.now());
  return chapterTitles(ctx, cards).map(({ name, title }) => {
    const own = cards.filter((card) => isInDeck(card, { chapter: name }));
    const dates = own.flatMap(({ due }) => due ?? []);
    return {
      name,
      title,
      total: own.length,
      seen: dates.length,
      due: dates.filter((due) => due <= today).length,
    };
  });
}

export async function readQueue(
  ctx: LocalContext,
  { deck: name, aheadOf }: QueueRequest,
): Promise<CardQueue | null> {
  const collection = await readCardCollection(ctx);
  const deck = name === undefined ? {} : findDeck([...collection.open, ...collection.locked], name);
  if (deck === undefined || (aheadOf !== undefined && !isCalendarDate(aheadOf))) return null;
  const now = ctx.now();
  const plan = await planCards(collection, { ...deck, aheadOf }, now);
  const lessons = chapterTitles(ctx, [...collection.open, ...collection.locked]);
  const titleOf = (subject: string): string =>
    lessons.find((it) => it.name === subject)?.title ?? nameOfId(subject);
  const cards = plan.today.map(async (card): Promise<AskedCard> => {
    const { id, reviews, question, answer, tradeOff, source } = card;
    const subject = titleOf(subjectOf(card, deck));
    const choices = await ratingChoices(reviews, now);
    return { card: id, turn: reviews.length, subject, question, answer, tradeOff, source, choices };
  });
  return {
    title: name && titleOf(name),
    cards: await Promise.all(cards),
    sessionSize: MAX_PER_SESSION,
    locked: collection.locked.filter((card) => isInDeck(card, deck)).length,
    nextDue: plan.cards.flatMap(({ due }) => due ?? []).toSorted()[0],
    awaitedLesson: lessons.find((lesson) => plan.awaitedLessons.includes(lesson.name)),
    problems: collection.problems.map((problem) => describeProblem(ctx, problem)),
    today: dateOf(now),
    defaultAheadOf: defaultAheadDate(ctx.cwd, dateOf(now)),
  };
}

/** The chapters of packs that have some of these cards, and then all of ours. */
function chapterTitles(
  ctx: LocalContext,
  cards: readonly Card[],
): { name: string; title: string }[] {
  const titles = new Map(readPackLessons(ctx).map((it) => [it.name, titleWithPack(it)]));
  const ofPacks = new Set(cards.map(({ chapter }) => chapter).filter(isOfPack));
  return [
    ...[...ofPacks].map((name) => ({ name, title: titles.get(name) ?? nameOfId(name) })),
    ...lessonsInPlanOrder(ctx).map((name) => ({
      name,
      title: describeReading(name, ctx.root).title,
    })),
  ];
}
