import { capacityOf } from "../../../../designs/design/design.ts";
import type { DeepDive } from "../../../../designs/task/interview-parts.ts";
import { LETTERS } from "../../../../designs/task/option-letters.ts";
import { seededNumber } from "../../choose-follow-up.ts";
import { ownDesign, type OwnDesign } from "../../own-design.ts";
import type { UntimedEvent } from "../../session-event.ts";
import type { Session } from "../../session.ts";
import type { SheetView } from "../../sheet-view.ts";
import { namedBoxes } from "../named-boxes.ts";
import type { Probe } from "../probe.ts";
import { weakPoints } from "../weak-points.ts";
import { isAbout, whyOnTopic } from "./dive-questions.ts";
import { boxOf, boxTopic, diveTopics } from "./dive-topics.ts";

const OFFER_KEY = "deepDive";

/** From senior level on, the candidate is offered the choice. Otherwise, or if they pass, kata chooses. */
export function openDeepDive(session: Session, design: OwnDesign): UntimedEvent[] {
  const { system, setup, probed } = session;
  const topics = diveTopics(system);
  if (setup.level !== "mid" && !probed.has(OFFER_KEY))
    return [{ kind: "probe", probe: offerOf(topics, design) }];
  const faults = weakPoints(design.report).filter(({ fault }) => fault.isQuestion !== true);
  const isWeak = (topic: DeepDive): number => Number(faults.some((it) => isAbout(topic, it)));
  const hasWhy = (topic: DeepDive): number =>
    Number(whyOnTopic(session, design, topic) !== undefined);
  const draw = ({ id }: DeepDive): number => seededNumber(setup.seed, id);
  const [topic] = topics.toSorted(
    (a, b) => isWeak(b) - isWeak(a) || hasWhy(b) - hasWhy(a) || draw(a) - draw(b),
  );
  return topic === undefined ? [] : [diveEvent(topic, false)];
}

/**
 * Starts the deep dive that the candidate has named. Undefined if they have named neither an option
 * nor exactly one of their boxes.
 * @param letter of the option that they picked, if any
 */
export function chosenDive(
  session: Session,
  sheet: SheetView,
  letter: string | undefined,
  text: string,
): UntimedEvent[] | undefined {
  const boxes = ownDesign(session, sheet)?.blueprint.design.boxes ?? [];
  const [box, ...others] = namedBoxes(
    text,
    boxes.filter(({ kind }) => kind !== "client"),
  );
  const topics = diveTopics(session.system);
  // "Search is hardest" means the topic about searches, rather than the box called Search service.
  const isBoxMeant = box !== undefined && text.toLowerCase().includes(box.toLowerCase());
  const [byWord, ...rivals] = isBoxMeant
    ? []
    : topics.filter(({ title }) => sharesWord(title, text));
  const topic =
    topics[LETTERS.indexOf(letter ?? "-")] ??
    (rivals.length === 0 ? byWord : undefined) ??
    (box !== undefined && others.length === 0 ? boxTopic(box) : undefined);
  return (
    topic && [{ kind: "closed", outcome: "answered", text: "All right." }, diveEvent(topic, true)]
  );
}

/** Compares the beginnings of long words, so that "search" matches "searching". */
function sharesWord(title: string, text: string): boolean {
  const stemsOf = (words: string): string[] =>
    words.toLowerCase().match(/\b(?!every|never|with|which|there|think|hard)\p{L}{5}/gu) ?? [];
  return stemsOf(title).some((stem) => stemsOf(text).includes(stem));
}

function offerOf(topics: readonly DeepDive[], { blueprint }: OwnDesign): Probe {
  const hasBoxes = blueprint.design.boxes.some((box) => capacityOf(box).role !== "outside");
  return {
    key: OFFER_KEY,
    topic: "choice",
    ask: `You choose where we go deep first. Which part do you think is hardest? Pick one of these${hasBoxes ? ", or name one of your boxes" : ""}.`,
    options: topics.map(({ title }) => title),
    boxes: [],
    hint: "No choice is wrong. Take the part where your design is most likely to break, or the one that you can explain best.",
    worked: "",
  };
}

function diveEvent(topic: DeepDive, isChosen: boolean): UntimedEvent {
  const { id, title } = topic;
  const name = boxOf(topic) ?? `“${title}”`;
  const text = isChosen ? `Let's go deep on ${name}.` : `I would like to go deep on ${name} first.`;
  return { kind: "deep-dive", id, title, isChosen, text };
}
