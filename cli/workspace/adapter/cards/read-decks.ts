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
  readLesson,
  subjectOf,
} from "../../../../graders/study/index.ts";
import type { AskedCard, CardQueue, ChapterCards, QueueRequest } from "../../api/cards.ts";
import type { LocalContext } from "../local-context.ts";

export async function readChapters(ctx: LocalContext): Promise<ChapterCards[]> {
  const { cards } = await planCards(await readCardCollection(ctx), {}, ctx.now());
  const today = dateOf(ctx.now());
  return lessonTitles(ctx).map(({ name, title }) => {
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
  const lessons = lessonTitles(ctx);
  const titleOf = (subject: string): string =>
    lessons.find((it) => it.name === subject)?.title ?? subject;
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
    today: dateOf(now),
    defaultAheadOf: defaultAheadDate(ctx.cwd, dateOf(now)),
  };
}

function lessonTitles(ctx: LocalContext): { name: string; title: string }[] {
  return lessonsInPlanOrder(ctx).map((name) => ({ name, title: readLesson(ctx.root, name).title }));
}
