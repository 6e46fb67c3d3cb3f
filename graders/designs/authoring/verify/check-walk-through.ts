import { checkMovingFigures } from "../../../model/moving-figures.ts";
import { figuresIn } from "../../render/figures/fill-figures.ts";
import { statementOf } from "../../advice/wording/word.ts";
import { lineAt } from "../../syntax/board/edit-lines.ts";
import type { System } from "../../problem/system.ts";
import { diagramToShow } from "../../walk-through/focus.ts";
import type { RenderBlank } from "../../walk-through/judge-draft.ts";
import { INTERVIEW_PARTS } from "../../walk-through/layout.ts";
import { buildLevel } from "../../walk-through/level/build-level.ts";
import { missingTerms } from "../../walk-through/missing-terms.ts";
import {
  type Play,
  playScript,
  type Scene,
  type StageScene,
} from "../../walk-through/play-script.ts";
import { presentPlay } from "../../walk-through/present-play.ts";
import {
  DIRECTIVES,
  lineOfDirective,
  lineOfSheetLine,
  NEWER_DIRECTIVES,
  type ScriptProblem,
  valuesOf,
} from "../../walk-through/script.ts";
import type { WalkThroughStage, WalkThrough } from "../../walk-through/walk-through.ts";
import { checkEnding } from "./check-ending.ts";
import { checkOutcomes, findingsText } from "./check-outcomes.ts";
import { checkScripts } from "./check-scripts.ts";
import { checkStageIds, missingStageIds } from "./check-stage-ids.ts";
import { solvingShortcuts } from "./level-shortcuts.ts";
import { mistypedDirectives } from "./mistyped-directives.ts";

/** Maximum chance that a random order of steps fails. Above it, asking for a failing order is too easy. */
const MAX_HARM_CHANCE = 0.5;

const STAGES = { min: 4, max: 6 };
const FIXES = { min: 2, max: 3 };

export type HasLesson = (lesson: NonNullable<WalkThroughStage["lesson"]>) => boolean;

/** Checks a walk-through's statements against what kata computes. A missing ID, term or level is only a remark. */
export function checkWalkThrough(
  text: string,
  system: System,
  renderBlank: RenderBlank,
  hasLesson: HasLesson,
): ScriptProblem[] {
  const older = DIRECTIVES.filter((name) => !NEWER_DIRECTIVES.some((it) => it === name));
  const mistyped = mistypedDirectives(text, older);
  if (mistyped.length > 0) return mistyped;
  const play = playScript(text, system, system.design, renderBlank);
  return Array.isArray(play) ? play : checkPlay(text, play, hasLesson);
}

function checkPlay(text: string, play: Play, hasLesson: HasLesson): ScriptProblem[] {
  const { start, stages, ending } = play;
  const { system } = start.judged.subject;
  const scenes = [start, ...stages.flatMap((stage) => [stage, ...stage.fixes]), ending];
  // Later sections inherit a faulty step, so report only its first occurrence.
  const uncomputed = scenes
    .flatMap(checkComputed)
    .filter(({ message }, at, all) => all.findIndex((it) => it.message === message) === at);
  const unfinished = [...checkShape(play), ...checkStageIds(play), ...uncomputed];
  // Check outcomes only once every design can be computed.
  if (unfinished.length > 0) return unfinished;
  const shown = presentPlay(play);
  return [
    ...[start, ...stages.map(({ kept }) => kept)].flatMap(checkAtRest),
    ...stages.flatMap(checkOutcomes),
    ...stages.flatMap((stage, at) => checkPrediction(stage, shown.stages[at])),
    ...checkScripts(play),
    ...checkEnding(play),
    ...checkTexts(text, play, shown, system, hasLesson),
    ...checkMovingFigures(text).map(({ line, text: message }) => ({
      line,
      message,
    })),
    ...missingStageIds(play, shown),
    ...teachingRemarks(play, shown),
  ].toSorted((a, b) => a.line - b.line);
}

/**
 * Remarks on listed terms that the text never uses, on stages that cannot be played as a level (where learners draw
 * their own fix), and on levels that a trivial edit solves.
 */
function teachingRemarks({ root, stages }: Play, shown: WalkThrough): ScriptProblem[] {
  const remarks = missingTerms(root).map((term) => ({
    line: lineOfDirective(root, "terms"),
    message: `The walk-through never says "${term}".`,
    advice: "An interviewer listens for this term. Explain it once, and then use it.",
  }));
  for (const [at, stage] of stages.entries()) {
    const level = shown.stages[at]?.level ?? buildLevel(stage, stages);
    if (typeof level === "string")
      remarks.push({
        line: stage.section.line,
        message: `This stage cannot be fixed on the board. ${level}`,
        advice: "Learners choose among its fixes, instead of drawing their own.",
      });
    else
      for (const shortcut of solvingShortcuts(stage, level))
        remarks.push({
          line: stage.section.line,
          message: `${shortcut} solves this stage.`,
          advice: "Draw what each working fix does instead.",
        });
  }
  return remarks.map((it) => ({ ...it, isRemark: true }));
}

function checkShape({ root, start, stages, ending, expectations }: Play): ScriptProblem[] {
  const problems: ScriptProblem[] = [];
  const require = (isMet: boolean, line: number, message: string): void =>
    void (isMet || problems.push({ line, message }));
  require(root.title !== "", 1, "The file must begin with a # heading.");
  require(isWithin(
    stages.length,
    STAGES,
  ), root.line, `A walk-through has ${STAGES.min} to ${STAGES.max} stages, and this one has ${stages.length}.`);
  const ofInterview = root.parts.filter((it) => valuesOf(it, "interview-part").length > 0);
  const unused = new Set<string>(INTERVIEW_PARTS);
  for (const section of ofInterview) {
    const isNew = unused.delete(valuesOf(section, "interview-part").join());
    require(isNew, section.line, `"interview-part:" takes each of these once: ${INTERVIEW_PARTS.join(", ")}.`);
  }
  for (const { line, parts } of [start.section, ending.section, expectations, ...ofInterview])
    require(parts.length === 0, line, "Only a stage can have ### headings, which are its fixes.");
  for (const { section, fixes } of stages) {
    const { line, title } = section;
    require(isWithin(
      fixes.length,
      FIXES,
    ), line, `A stage has ${FIXES.min} or ${FIXES.max} fixes, and this one has ${fixes.length}.`);
    require(valuesOf(section, "ask").length <= 1 &&
      valuesOf(section, "at").length >
        0, line, 'A stage needs a line "at:" with the place of its problem, and at most one line "ask:".');
    const titles = [
      ...stages.map((it) => it.section.title),
      ...section.parts.map((it) => it.title),
    ];
    require(new Set(titles).size ===
      titles.length, line, `A heading is repeated in or after "${title}".`);
    const sheets = new Set(
      fixes.map(({ judged, script }) =>
        [judged.sheet, ...judged.draft.answers, script?.lines].join(),
      ),
    );
    require(sheets.size === fixes.length, line, "Two fixes of this stage are the same design.");
  }
  return problems;
}

function isWithin(count: number, { min, max }: typeof STAGES): boolean {
  return count >= min && count <= max;
}

function checkComputed({ section, judged }: Scene): ScriptProblem[] {
  const { verdict, sheet, calculation } = judged;
  const atStep = (line: number | undefined, why: string): ScriptProblem => {
    const written = lineAt(sheet, line ?? 0);
    return { line: lineOfSheetLine(section, written), message: `"${written.trim()}" ${why}` };
  };
  const unreadable = [
    ...verdict.problems.map((it) => atStep(it.line, `cannot be read: ${statementOf(it)}`)),
    ...verdict.questions
      .filter(({ kind }) => kind === "proposal")
      .map((it) => atStep(it.lines[0], `is not exact: ${statementOf(it)}`)),
  ];
  if (unreadable.length > 0) return unreadable;
  const isUnshown =
    valuesOf(section, "show").length > 0 && diagramToShow(section, judged) === undefined;
  const unshown = {
    line: lineOfDirective(section, "show"),
    message: '"show:" must name a request or a job that is drawn.',
  };
  return [
    ...calculation.blueprint.routes
      .filter(({ missingSteps }) => missingSteps.length > 0)
      .map(({ request, missingSteps }) => ({
        line:
          section.entries.find((it) => "lines" in it && it.value === request)?.line ?? section.line,
        message: `The request ${request} lacks these steps: ${missingSteps.join(", ")}.`,
      })),
    ...(isUnshown ? [unshown] : []),
  ];
}

/** Reports overloads in a design that is said to work, which the learner would see on the whiteboard. */
function checkAtRest({ section, judged }: Scene): ScriptProblem[] {
  const overloads = judged.findings.filter(({ check }) => check === "peak");
  const message = `This design is said to work, but at its own load kata finds: ${findingsText(overloads)}`;
  return overloads.length === 0 ? [] : [{ line: section.line, message }];
}

function checkTexts(
  text: string,
  play: Play,
  { introduction, questions, api, start, stages, ending, expectations, modelAnswer }: WalkThrough,
  { katas }: System,
  hasLesson: HasLesson,
): ScriptProblem[] {
  const problemAt = (written: string, message: string): ScriptProblem => ({
    line: text.slice(0, Math.max(0, text.indexOf(written))).split("\n").length,
    message,
  });
  const texts = [
    introduction,
    ...[questions, api, modelAnswer].flatMap((it) => it?.text ?? []),
    ...[start, ...stages, ...stages.flatMap(({ fixes }) => fixes), ending, expectations].flatMap(
      (it) => [it.title, it.text],
    ),
    ...stages.flatMap(({ question = "", explanation, level }) => [
      question,
      explanation,
      ...(level ? [level.goal, ...level.hints] : []),
    ]),
  ];
  return [
    ...texts
      .flatMap(figuresIn)
      .map((it) => problemAt(it, `${it} is not a placeholder for its section's design.`)),
    ...stages.flatMap(({ lesson, kata }, at) => {
      const [written] = valuesOf(play.stages[at]?.section ?? play.root, "lesson");
      return [
        ...(written === undefined || (lesson !== undefined && hasLesson(lesson))
          ? []
          : [
              problemAt(
                `lesson: ${written}`,
                `No lesson has the chapter and heading "${written}".`,
              ),
            ]),
        ...(kata === undefined || katas.some(({ slug }) => slug === kata)
          ? []
          : [problemAt(`kata: ${kata}`, `List "${kata}" under the definition's katas too.`)]),
      ];
    }),
  ];
}

/** Checks a stage's `ask-for:` line: the number or order must exist, and must not be given away or easy to guess. */
function checkPrediction(scene: StageScene, stage: WalkThroughStage | undefined): ScriptProblem[] {
  if (stage === undefined || valuesOf(scene.section, "ask-for").length === 0) return [];
  const message = problemOf(scene, stage);
  const line = lineOfDirective(scene.section, "ask-for");
  return message === undefined ? [] : [{ line, message }];
}

function problemOf({ script }: StageScene, stage: WalkThroughStage): string | undefined {
  const { askedFor, title, text, question } = stage;
  if (question === undefined) return '"ask-for:" needs a line "ask:".';
  if (askedFor === undefined)
    return '"ask-for:" takes a {{placeholder}}. With a script, it also takes "order", or the name of a number.';
  if (askedFor.kind === "order")
    return (script?.orders.harmChance ?? 0) > MAX_HARM_CHANCE
      ? "Steps that are picked at random mostly go wrong, so ask for something else than their order."
      : undefined;
  if (askedFor.value < 0) return "A learner cannot enter a negative number.";
  const scene = ` ${title} ${text} ${question} `.replace(/[.,:;?]?\s+/g, " ");
  return scene.includes(` ${askedFor.text} `)
    ? `The scene gives away the answer, which is ${askedFor.text}.`
    : undefined;
}
