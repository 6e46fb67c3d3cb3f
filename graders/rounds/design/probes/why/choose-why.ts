import { seededNumber } from "../../choose-follow-up.ts";
import type { OwnDesign } from "../../own-design.ts";
import type { Session } from "../../session.ts";
import type { Probe } from "../probe.ts";
import { boxQuestions, replicaQuestions, serviceQuestions } from "./box-questions.ts";
import { cacheQuestions } from "./cache-questions.ts";
import { decisionQuestions } from "./decision-questions.ts";
import { guardQuestions } from "./guard-questions.ts";
import { keyQuestions } from "./key-questions.ts";
import { storeQuestions } from "./store-questions.ts";
import { timingQuestions } from "./timing-questions.ts";
import { type WhyQuestion, isCore } from "./why-question.ts";

const KEY_PREFIX = "why.";
const WEIGHTS = { doubtful: 0, major: 1, minor: 3 };
/** A second question on a skill ranks between a major and a minor choice. */
const REPEAT_PENALTY = 1.5;
const SOURCES = [
  decisionQuestions,
  storeQuestions,
  keyQuestions,
  cacheQuestions,
  timingQuestions,
  guardQuestions,
  serviceQuestions,
  replicaQuestions,
  boxQuestions,
];

const known = new WeakMap<OwnDesign, WhyQuestion[]>();

/** Every choice on the sheet that an interviewer could ask about. */
export function whyQuestions(design: OwnDesign): WhyQuestion[] {
  const weighed = (why: WhyQuestion): WhyQuestion =>
    why.routes.some((route) => isCore(design.blueprint, route)) ? why : { ...why, weight: "minor" };
  const all =
    known.get(design) ?? distinct(SOURCES.flatMap((source) => source(design)).map(weighed));
  known.set(design, all);
  return all;
}

/** The best of these that has not been asked. The seed decides between equals. */
export function chooseWhy(session: Session, all: readonly WhyQuestion[]): WhyQuestion | undefined {
  const asked = whysAsked(session);
  const rank = ({ weight, skill }: WhyQuestion): number =>
    WEIGHTS[weight] + (asked.some((it) => it.skill === skill) ? REPEAT_PENALTY : 0);
  const draw = ({ id }: WhyQuestion): number => seededNumber(session.setup.seed, id);
  return all
    .filter((it) => !session.probed.has(KEY_PREFIX + it.id) && !isCovered(it, asked))
    .toSorted((a, b) => rank(a) - rank(b) || draw(a) - draw(b))[0];
}

export function whyProbe({ id, ask, boxes, hint, points, worked, skill }: WhyQuestion): Probe {
  return { key: KEY_PREFIX + id, topic: "talk", ask, boxes, hint, points, worked, skill };
}

export function isWhy({ key }: Probe): boolean {
  return key.startsWith(KEY_PREFIX);
}

export function whysAsked({ events }: Session): Probe[] {
  return events.flatMap((it) => (it.kind === "probe" && isWhy(it.probe) ? it.probe : []));
}

/** Two questions on one skill at one box would get much the same answer. */
function isCovered({ skill, boxes }: WhyQuestion, asked: readonly Probe[]): boolean {
  return asked.some((it) => it.skill === skill && it.boxes.some((box) => boxes.includes(box)));
}

/** Of several questions with one ID, the first of the weightiest. */
function distinct(all: readonly WhyQuestion[]): WhyQuestion[] {
  return all
    .toSorted((a, b) => WEIGHTS[a.weight] - WEIGHTS[b.weight])
    .filter(({ id }, at, sorted) => sorted.findIndex((it) => it.id === id) === at);
}
