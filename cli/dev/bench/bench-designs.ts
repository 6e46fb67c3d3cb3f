import { MAX_COUNT } from "../../../graders/model/input-limits.ts";
import { median } from "../../../graders/katas/grading/judge/statistics.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { findSystems } from "../../../graders/designs/problem/find-systems.ts";
import { loadSystem } from "../../../graders/designs/authoring/open/load-system.ts";
import { renameBox } from "../../../graders/editor/edit/edit-boxes.ts";
import { readBoard } from "../../../graders/designs/syntax/board/read-board.ts";
import type { System } from "../../../graders/designs/problem/system.ts";
import { answerOf, gradeAnswer, gradedDesignOf } from "./grade-answer.ts";

/* `npm run bench -- designs`: times reading and grading each model answer, and designs of growing size. */
const RUNS = 21;
const SPARE_DIAGRAMS = 10;
const REPEATS = 10;
const RUNS_WITH_REPEATS = 3;
const STEP = /->>|-\)/;
const DATA_STEP = /(?:->>|-\)).*: (?:read|write|update|insert|select|delete|publish|call)/i;

/** Returns the median time of a grade. Each run renames a component, because the engine caches unchanged designs. */
function gradeMs(system: System, text: string, runs: number = RUNS): number {
  const { name = "" } = readBoard(text).boxes.find(({ kind }) => kind === "service") ?? {};
  const times = Array.from({ length: runs }, (_, run) => {
    const changed = renameBox(text, name, `${name} ${run}`);
    const startMs = performance.now();
    gradeAnswer(system, changed);
    return performance.now() - startMs;
  });
  return median(times);
}

/** Adds `count` background jobs, each with the maximum number of steps and two components of its own. */
function withJobs(text: string, count: number): string {
  const jobs = Array.from({ length: count }, (_, at) => {
    const step = `J${at} worker->>J${at} table: read rows\n`;
    return `\`\`\`\n${step.repeat(MAX_COUNT.diagramSteps)}\`\`\``;
  });
  const boxes = jobs.map(
    (_, at) => `| J${at} worker | worker |\n| J${at} table | sql | | 1 | 3 |\n`,
  );
  const withBoxes = text.replace(/^\| Client +\|/m, (row) => boxes.join("") + row);
  return [withBoxes, "## Background jobs", ...jobs].join("\n\n");
}

/** Repeats every data step `count` times, or as often as its diagram and its request have room for. */
function withRepeats(system: System, text: string, count: number): string {
  const longer = text.replaceAll(/```[^]*?```/g, (diagram) => {
    const lines = diagram.split("\n");
    const room = (MAX_COUNT.diagramSteps - lines.length) / countOf(DATA_STEP, diagram);
    const copies = Math.min(count, 1 + Math.floor(room));
    return lines.flatMap((it) => (DATA_STEP.test(it) ? Array(copies).fill(it) : it)).join("\n");
  });
  const isTooLong = gradedDesignOf(system, longer)?.problems.some(
    ({ rule }) => rule === "too-many-joined-steps",
  );
  return isTooLong === true ? withRepeats(system, text, count - 1) : longer;
}

function countOf(pattern: RegExp, text: string): number {
  return text.split("\n").filter((line) => pattern.test(line)).length;
}

const systems = [...findSystems(PACKAGE_ROOT).keys()].map((slug) => loadSystem(PACKAGE_ROOT, slug));
const times = systems.map((system) => gradeMs(system, answerOf(system)));
const [middle, slowest] = [median(times), Math.max(...times)].map((ms) => ms.toFixed(1));
process.stdout.write(`answer sheets: median ${middle} ms, slowest ${slowest} ms\n`);
const twitter = loadSystem(PACKAGE_ROOT, "twitter");
for (const share of [1 / 8, 1 / 4, 1 / 2, 1]) {
  const count = share * (MAX_COUNT.designDiagrams - SPARE_DIAGRAMS);
  const ms = gradeMs(twitter, withJobs(answerOf(twitter), count));
  process.stdout.write(
    `${count * MAX_COUNT.diagramSteps} more steps, ${2 * count} more boxes: ${ms.toFixed(1)} ms\n`,
  );
}
const growths = systems.map((system) => {
  const answer = answerOf(system);
  const longer = withRepeats(system, answer, REPEATS);
  const timeRatio =
    gradeMs(system, longer, RUNS_WITH_REPEATS) / gradeMs(system, answer, RUNS_WITH_REPEATS);
  return timeRatio / (countOf(STEP, longer) / countOf(STEP, answer));
});
process.stdout.write(
  `every data step ${REPEATS} times, time ratio per step ratio: median ${median(growths).toFixed(2)}, worst ${Math.max(...growths).toFixed(2)}\n`,
);
