import { capacityOf } from "../../../../designs/design/design.ts";
import type { DeepDive } from "../../../../designs/task/interview-parts.ts";
import { LETTERS } from "../../../../designs/task/option-letters.ts";
import { seededNumber } from "../../choose-follow-up.ts";
import { ownDesign, type OwnDesign } from "../../own-design.ts";
import type { UntimedEvent } from "../../session-event.ts";
import type { Session } from "../../session.ts";
import type { SheetView } from "../../sheet-view.ts";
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
 * Starts the deep dive that the candidate has picked. Undefined if there is no such topic or box.
 * @param picked the letter of a topic, or the name of a box
 */
export function chosenDive(
  session: Session,
  sheet: SheetView,
  picked: string,
): UntimedEvent[] | undefined {
  const name = picked.trim().toLowerCase();
  const boxes = ownDesign(session, sheet)?.blueprint.design.boxes ?? [];
  const box = boxes.find((it) => it.kind !== "client" && it.name.toLowerCase() === name);
  const topic =
    diveTopics(session.system).find(
      ({ title }, at) => LETTERS[at] === name || title.toLowerCase() === name,
    ) ??
    (box && boxTopic(box.name));
  return (
    topic && [{ kind: "closed", outcome: "answered", text: "All right." }, diveEvent(topic, true)]
  );
}

function offerOf(topics: readonly DeepDive[], { blueprint }: OwnDesign): Probe {
  const boxes = blueprint.design.boxes.filter((box) => capacityOf(box).role !== "outside");
  return {
    key: OFFER_KEY,
    topic: "choice",
    ask: "You choose where we go deep first. Which part do you think is hardest?",
    options: topics.map(({ title }) => title),
    choices: boxes.map(({ name }) => name),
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
