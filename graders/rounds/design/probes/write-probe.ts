import type { Blueprint } from "../../../designs/calculate/blueprint.ts";
import { type Hop, stepOf } from "../../../designs/design/design.ts";
import { parseFormula } from "../../../designs/quantity/parse-formula.ts";
import { assumptionRows, estimateRows } from "../../../designs/render/number-rows.ts";
import { withFigures } from "../../../designs/render/with-figures.ts";
import type { DesignVerdict } from "../../../designs/review/verdict/design-verdict.ts";
import { messageOf, statementOf, textOf } from "../../../designs/review/wording/word.ts";
import { amountsOf } from "../../../designs/task/amounts.ts";
import { keyEstimates } from "../../../designs/task/key-estimates.ts";
import { LETTERS } from "../../../designs/task/option-letters.ts";
import type { System } from "../../../designs/task/system.ts";
import { createVariant } from "../../../designs/task/variant.ts";
import { asSentence } from "../../../designs/text/phrases.ts";
import { type OwnDesign, ownDesign } from "../own-design.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { adviceOn } from "./advice.ts";
import { growthOutcome } from "./growth-outcome.ts";
import { type Probe, subjectOf } from "./probe.ts";
import { sizeAdvice, storeSizeQuestion } from "./size-question.ts";
import { listOf } from "./spoken-words.ts";
import type { WeakPoint } from "./weak-points.ts";
import { workedAnswer } from "./worked-answer.ts";

const ORDINALS = ["first", "second", "third", "fourth", "fifth"];

/** The most boxes that a prediction offers: first the overloaded boxes, then the busiest others. */
const MAX_CHOICES = 5;
const WHAT_CHANGES = "What would you change?";

export function estimateProbe({ system, overrides }: Session, id: string): Probe {
  const variant = createVariant(system, overrides);
  const ids = keyEstimates(system);
  const row = estimateRows(variant, system.conventions.prefix).find((it) => it.id === id);
  const roots = inputsOf(system, id);
  const inputs = assumptionRows(variant)
    .filter((it) => roots.includes(it.id))
    .map(({ label, given }) => `${label}: ${given}`);
  return {
    key: `estimate.${id}`,
    topic: "estimate",
    ask: `Estimate ${ids.indexOf(id) + 1} of ${ids.length}: ${row?.label}?`,
    boxes: [],
    hint: `It follows from these. ${inputs.join(". ")}.`,
    worked: `${row?.substituted} = ${row?.result.replace(/ B$/, row.unit === "bytes" ? " B" : " billion")}. Why it matters: ${asSentence(row?.why ?? "")}`,
  };
}

/** The IDs of the assumptions that an estimate follows from. */
export function inputsOf(system: System, id: string): string[] {
  const formula = system.estimates[id]?.formula;
  if (formula === undefined) return Object.hasOwn(system.assumptions, id) ? [id] : [];
  return [...new Set(parseFormula(formula).names.flatMap((name) => inputsOf(system, name)))];
}

/** Asks for a prediction where there is one to make, but only once for each event. */
export function faultProbe(session: Session, sheet: SheetView, point: WeakPoint): Probe {
  const own = ownDesign(session, sheet);
  const design = own?.report.design ?? null;
  const { key, check, fault } = point;
  const advice = adviceOn(check.id);
  const cure = messageOf(fault).hint ?? "";
  const usual = advice.defersToRule ? cure || advice.worked : advice.worked || cure;
  const probe = {
    key,
    boxes: fault.box === undefined ? [] : [fault.box],
    // A check without an interviewer's own advice falls back on its rule's hint.
    hint: advice.hint || cure,
    worked: (own && workedAnswer(own, point)) ?? usual,
    ...sizeAdvice(point, sheet),
  };
  const storeSize = storeSizeQuestion(point, sheet);
  if (storeSize !== undefined) return { ...probe, topic: "silence", ask: storeSize };
  if (fault.isQuestion === true)
    return { ...probe, topic: "silence", ...openQuestion(session, point, own) };
  const finding = faultText(point);
  const figure = `${storyOf(session, point)}${finding} ${WHAT_CHANGES}`;
  const isRepeat = session.events.some(
    (it) => it.kind === "probe" && subjectOf(it.probe) === check.id,
  );
  const isJustAsked = session.events.findLast((it) => it.kind === "probe")?.probe.key === `${key}?`;
  if (isJustAsked)
    return {
      ...probe,
      topic: "weakness",
      finding,
      ask: `${statementOf(fault)} ${WHAT_CHANGES}`,
    };
  if (advice.scene === undefined || isRepeat)
    return { ...probe, topic: "weakness", finding, ask: figure };
  const boxes = [...new Set([...probe.boxes, ...check.faults.flatMap(({ box }) => box ?? [])])];
  return {
    ...probe,
    topic: "weakness",
    finding,
    figure,
    ...prediction(`${leadIn(session, point)}${advice.scene}`, check.id, design, boxes),
  };
}

export function growthProbe(design: DesignVerdict): Probe | undefined {
  if (design.weakest === undefined) return undefined;
  const { box } = design.weakest;
  const { hint, scene = "" } = adviceOn("growth");
  return {
    key: "growth",
    topic: "talk",
    hint,
    ...growthOutcome(design.weakest, design.boxes),
    ...prediction(scene, "growth", design, [box]),
  };
}

export function twistProbe({ change }: Session): Probe {
  const worked = change?.answer ?? "";
  const moved =
    Object.keys(change?.set ?? {}).length === 0
      ? ""
      : " I will test it with the new figures, and scale your estimates to them.";
  return {
    key: "twist",
    topic: "talk",
    ask: `What does that change in your design?${moved}`,
    boxes: [],
    hint: /^.*?\.(?= [A-Z]|$)/.exec(worked)?.[0] ?? "Which of your figures and promises move?",
    worked:
      worked && `This answer starts from our design, so yours may need other changes. ${worked}`,
  };
}

/** What goes wrong, with the request or the test that it is about. A round keeps the hint for later. */
export function faultText({ check, fault }: WeakPoint): string {
  const [family, name] = check.id.split(".");
  const statement = statementOf(fault);
  if (family === "request")
    return fault.isQuestion === true
      ? `About \`${name}\`: ${textOf(fault, "assistant")}`
      : `I follow \`${name}\` through your boxes. ${statement}`;
  if (family === "question" && fault.asks === undefined) return `${check.label} ${statement}`;
  return fault.isQuestion === true ? textOf(fault, "assistant") : `${check.label}: ${statement}`;
}

function prediction(
  ask: string,
  id: string,
  design: DesignVerdict | null,
  boxes: readonly string[],
): Pick<Probe, "ask" | "scene" | "boxes" | "choices"> {
  const { asksForBox } = adviceOn(id);
  const all = design?.boxes ?? [];
  const rivals = all
    .filter(
      ({ name, size }) =>
        !boxes.includes(name) && (id === "growth" ? size?.isStated === true : size !== undefined),
    )
    .toSorted((a, b) => (b.use ?? 0) - (a.use ?? 0))
    .slice(0, Math.max(1, MAX_CHOICES - boxes.length));
  const choices = all
    .filter((box) => boxes.includes(box.name) || rivals.includes(box))
    .map(({ name }) => name);
  if (asksForBox !== true || boxes.length === 0 || choices.length < 2)
    return { ask: `${ask}?`, boxes };
  return {
    ask: `${ask}: ${choices.slice(0, -1).join(", ")} or ${choices.at(-1)}?`,
    scene: `${ask}?`,
    boxes,
    choices,
  };
}

/** The task's own story of the hot key, or the request that a scene is about, with a space after it. */
function leadIn({ system }: Session, { check, fault }: WeakPoint): string {
  if (
    fault.rule !== "hot-key-reads" &&
    fault.rule !== "hot-key-writes" &&
    fault.rule !== "hot-key-inserts"
  ) {
    const request = fault.params !== undefined && "request" in fault.params && fault.params.request;
    const label = request && system.design?.requests[request]?.label;
    return label && !adviceOn(check.id).asksForBox ? `Take “${label}”. ` : "";
  }
  const hotKeys = system.design?.hotKeys ?? [];
  const hotStep = `${fault.rule === "hot-key-reads" ? "read" : "write"} ${fault.params.data}`;
  const at = hotKeys.findIndex(({ step }) => step === hotStep);
  // A later story may continue the first.
  return hotKeys
    .slice(0, Math.max(0, at) + 1)
    .map(({ story }) => `${story} `)
    .join("");
}

/** What happens in the incident that a weak point is about, with a space after it. */
function storyOf({ system }: Session, { check }: WeakPoint): string {
  const [family, id = ""] = check.id.split(".");
  const story = family === "incident" ? system.design?.incidents?.[id]?.story : undefined;
  return story === undefined ? "" : `${story} `;
}

/** An answer that is a name from the candidate's own sheet, without the syntax that stores it. */
function plainAnswer(answer: string): string {
  const [, attribute, name = answer] = /^(\w+)=(.*)/.exec(answer) ?? [];
  if (name === "none") return "None of them";
  if (attribute === "column") return `The column \`${name}\``;
  return attribute === "param" ? `The field or header \`${name}\`` : `\`${name}\``;
}

function openQuestion(
  { system, overrides }: Session,
  point: WeakPoint,
  own: OwnDesign | undefined,
): Pick<Probe, "ask" | "options"> {
  const { check, fault, question } = point;
  const [, name = ""] = check.id.split(".");
  if (question !== undefined) {
    const options = question.choices.map(({ answer, meaning }) => {
      // An answer about the tables is a name or a phrase, and never a line of notation.
      if (check.part === "dataModel" && meaning === "" && answer.includes(" ")) return answer;
      return question.kind === "rule"
        ? meaning || plainAnswer(answer)
        : `\`${answer}\` ${meaning}`.trim();
    });
    const labels = (own?.report.design?.paths ?? [])
      .filter(({ steps }) => steps.some(({ line }) => question.lines.includes(line)))
      .map(({ request }) => system.design?.requests[request ?? ""]?.label)
      .map((label) => (label === undefined ? "a background job" : `“${label}”`));
    const place = labels.length === 0 ? "" : `Take ${listOf(labels)}. `;
    const which = own === undefined ? "" : whichStep(own.blueprint, point);
    return {
      ask: place + which + statementOf(question),
      options: options.slice(0, LETTERS.length),
    };
  }
  if (fault.rule === "no-steps") {
    const task = system.design?.requests[name]?.task ?? "";
    const { values } = createVariant(system, overrides);
    const brief = withFigures(task, system, amountsOf(system, values));
    return { ask: `Walk me through \`${name}\` on your sheet. ${brief}` };
  }
  if (fault.rule !== "not-answered" && fault.rule !== "several-answers")
    return { ask: faultText(point) };
  const options = system.design?.questions[name]?.options ?? [];
  return { ask: check.label, options: options.map(({ text }) => text) };
}

/** Says which of a request's identical steps a question is about, with a space after it. Otherwise "". */
function whichStep({ routes }: Blueprint, { fault, question }: WeakPoint): string {
  for (const { hops } of routes) {
    const asked = hops.find(({ line, part }) => line === fault.line && part === fault.asks?.part);
    const twins = hops.filter((hop) => asked !== undefined && isSameStep(hop, asked));
    const meant = twins.flatMap(({ line }, at) =>
      question?.lines.includes(line) === true ? (ORDINALS[at] ?? `${at + 1}th`) : [],
    );
    if (meant.length > 0 && meant.length < twins.length)
      return `The following step comes more than once, and I mean the ${listOf(meant)} time. `;
  }
  return "";
}

function isSameStep(a: Hop, b: Hop): boolean {
  return a.from.name === b.from.name && a.to.name === b.to.name && stepOf(a) === stepOf(b);
}
