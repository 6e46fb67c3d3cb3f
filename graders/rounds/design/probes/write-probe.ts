import { keyEstimates } from "../../../designs/definition/key-estimates.ts";
import { createVariant } from "../../../designs/definition/variant.ts";
import { percent } from "../../../designs/calculate/use.ts";
import { describeSteps } from "../../../designs/judge/describe-steps.ts";
import type { DesignVerdict } from "../../../designs/judge/design-verdict.ts";
import { calculateOurs } from "../../../designs/judge/our-design.ts";
import { LETTERS } from "../../../designs/read/read-answers.ts";
import { subjectFor } from "../../../designs/judge/subject-for.ts";
import { parseFormula } from "../../../designs/quantity/parse-formula.ts";
import { assumptionRows, estimateRows } from "../../../designs/render/number-rows.ts";
import type { Session } from "../session.ts";
import { ADVICE, type Advice } from "./advice.ts";
import { type Probe, subjectOf } from "./probe.ts";
import { type WeakPoint, familyOf } from "./weak-points.ts";

const GROWTH_FACTOR = 10;
/** The most boxes that a prediction offers: first the overloaded boxes, then the busiest others. */
const MAX_CHOICES = 5;
const WHAT_CHANGES = "What would you change?";

export function estimateProbe({ system, overrides }: Session, id: string): Probe {
  const variant = createVariant(system, overrides);
  const ids = keyEstimates(system);
  const row = estimateRows(variant, system.conventions.prefix).find((it) => it.id === id);
  const rootsOf = (name: string): string[] => {
    const formula = system.estimates[name]?.formula;
    return formula === undefined ? [name] : parseFormula(formula).names.flatMap(rootsOf);
  };
  const roots = rootsOf(id);
  const inputs = assumptionRows(variant)
    .filter((it) => roots.includes(it.id))
    .map(({ label, given }) => `${label}: ${given}`);
  return {
    key: `estimate.${id}`,
    topic: "estimate",
    ask: `Estimate ${ids.indexOf(id) + 1} of ${ids.length}: ${row?.label}?`,
    boxes: [],
    hint: `It follows from these. ${inputs.join(". ")}.`,
    worked: `${row?.substituted} = ${row?.result.replace(/ B$/, row.unit === "bytes" ? " B" : " billion")}. Why it matters: ${sentence(row?.why ?? "")}`,
  };
}

/** Asks for a prediction where there is one to make, but only once for each event. */
export function faultProbe(
  session: Session,
  design: DesignVerdict | null,
  point: WeakPoint,
): Probe {
  const { key, check, fault } = point;
  const advice = adviceFor(check.id);
  const probe = {
    key,
    boxes: fault.box === undefined ? [] : [fault.box],
    hint: advice.hint,
    worked: workedAnswer(session, check.id) ?? advice.worked,
  };
  if (fault.isQuestion === true)
    return { ...probe, topic: "silence", ask: silenceText(session, point) };
  const figure = `${faultText(point)} ${WHAT_CHANGES}`;
  const isRepeat = session.events.some(
    (it) => it.kind === "probe" && subjectOf(it.probe) === check.id,
  );
  const isJustAsked = session.events.findLast((it) => it.kind === "probe")?.probe.key === `${key}?`;
  if (isJustAsked)
    return {
      ...probe,
      topic: "weakness",
      ask: `${sentence(capitalize(fault.text))} ${WHAT_CHANGES}`,
    };
  if (advice.scene === undefined || isRepeat) return { ...probe, topic: "weakness", ask: figure };
  const boxes = [...new Set([...probe.boxes, ...check.faults.flatMap(({ box }) => box ?? [])])];
  return {
    ...probe,
    topic: "weakness",
    figure,
    ...prediction(`${leadIn(session, point)}${advice.scene}`, check.id, design, boxes),
  };
}

export function growthProbe(design: DesignVerdict): Probe | undefined {
  if (design.weakest === undefined) return undefined;
  const { box, atPeakTimes } = design.weakest;
  const { hint, worked, scene = "" } = adviceFor("growth");
  const times = Number(atPeakTimes.toPrecision(2)).toLocaleString("en");
  const figure =
    atPeakTimes < GROWTH_FACTOR
      ? `${box} is full at ${times} times today's peak, so it would be at ${percent(GROWTH_FACTOR / atPeakTimes)}. ${WHAT_CHANGES}`
      : `Even ${box}, the fullest of those that you sized, lasts until ${times} times today's peak. What does that headroom cost you?`;
  return {
    key: "growth",
    topic: "talk",
    figure,
    hint,
    worked,
    ...prediction(scene, "growth", design, [box]),
  };
}

export function twistProbe({ change }: Session): Probe {
  const worked = change?.answer ?? "";
  const moved =
    Object.keys(change?.set ?? {}).length === 0 ? "" : " I will test it with the new figures.";
  return {
    key: "twist",
    topic: "talk",
    ask: `What does that change in your design?${moved}`,
    boxes: [],
    hint: /^.*?\.(?= [A-Z]|$)/.exec(worked)?.[0] ?? "Which of your figures and promises move?",
    worked,
  };
}

/** What goes wrong, as a sentence. */
export function faultText({ check, fault }: WeakPoint): string {
  const [family, name] = check.id.split(".");
  if (family === "request" && fault.isQuestion === true)
    return `About \`${name}\`: ${sentence(fault.text)}`;
  if (family === "request")
    return `I follow \`${name}\` through your boxes, and ${sentence(fault.text)}`;
  if (family === "question" && !fault.text.includes(check.label))
    return `${check.label} ${sentence(capitalize(fault.text))}`;
  if (fault.isQuestion === true) return sentence(capitalize(fault.text));
  return `${check.label}: ${sentence(fault.text)}`;
}

function adviceFor(id: string): Advice {
  return ADVICE[id === "timeKey" ? "shardKeys" : familyOf(id)] ?? { hint: "", worked: "" };
}

function prediction(
  ask: string,
  id: string,
  design: DesignVerdict | null,
  boxes: readonly string[],
): Pick<Probe, "ask" | "boxes" | "choices"> {
  const { asksForBox } = adviceFor(id);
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
    boxes,
    choices,
  };
}

/** The task's own story of the hot key, or the request that a scene is about, with a space after it. */
function leadIn({ system }: Session, { check, fault }: WeakPoint): string {
  const request = adviceFor(check.id).asksForBox ? undefined : /`\w+`/.exec(fault.text)?.[0];
  if (check.id !== "hotKey") return request === undefined ? "" : `Take ${request}. `;
  const hotKeys = system.design?.hotKeys ?? [];
  const at = hotKeys.findIndex(({ step }) =>
    step.split(" ").every((word) => fault.text.includes(word)),
  );
  // A later story may continue the first.
  return hotKeys
    .slice(0, Math.max(0, at) + 1)
    .map(({ story }) => `${story} `)
    .join("");
}

function silenceText({ system }: Session, point: WeakPoint): string {
  const [family, name = ""] = point.check.id.split(".");
  if (point.question !== undefined) {
    const { kind, ask, choices } = point.question;
    const texts = choices.map(
      ({ answer, meaning }) => (kind === "rule" && meaning) || `\`${answer}\` ${meaning}`.trim(),
    );
    return [
      ask,
      ...texts.slice(0, LETTERS.length).map((text, at) => `  ${LETTERS[at]}. ${text}`),
    ].join("\n");
  }
  if (family === "request" && point.fault.text.includes("no steps"))
    return `Walk me through \`${name}\` on your sheet. ${system.design?.requests[name]?.task}`;
  if (family !== "question" || !point.fault.text.includes("tick one of")) return faultText(point);
  const options = system.design?.questions[name]?.options ?? [];
  return [point.check.label, ...options.map(({ text }, at) => `  ${LETTERS[at]}. ${text}`)].join(
    "\n",
  );
}

function workedAnswer({ system, overrides }: Session, id: string): string | undefined {
  const [family, name = ""] = id.split(".");
  const { design: task } = system;
  if (family === "question") {
    return task?.questions[name]?.options
      .map(({ text, consequence }, at) =>
        consequence === undefined
          ? `Right is ${LETTERS[at]}: ${text}`
          : `With ${LETTERS[at]}, ${consequence}.`,
      )
      .toSorted((a, b) => Number(b.startsWith("Right")) - Number(a.startsWith("Right")))
      .join(" ");
  }
  if (family !== "request" || task === undefined) return undefined;
  const { plan } = calculateOurs(subjectFor(system, task, createVariant(system, overrides).values));
  const route = plan.route(name);
  return (
    route &&
    `In our design: ${describeSteps(plan, route)
      .map(({ text }) => text)
      .join("; ")}.`
  );
}

export function sentence(text: string): string {
  return /[.?]$/.test(text) ? text : `${text}.`;
}

/** Leaves the name of a box as it is. */
export function capitalize(text: string): string {
  return text.replace(
    /^(?:how|what|with|you|kata|not)\b/,
    (word) => word.charAt(0).toUpperCase() + word.slice(1),
  );
}
