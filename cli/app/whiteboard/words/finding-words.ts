import type { Finding } from "../../../../graders/designs/advice/findings.ts";
import type { Calculation } from "../../../../graders/designs/calculate/calculation.ts";
import { stepText } from "../../../../graders/designs/rules/check.ts";
import { stepOf } from "../../../../graders/designs/graph/design.ts";
import type { Subject } from "../../../../graders/designs/judge/subject.ts";
import { cureIdea } from "./cure-words.ts";
import type { Idea } from "./idea.ts";

/** Where the grader says what to type, the board says what to click. */
const CLICKS: readonly (readonly [RegExp, string])[] = [
  [
    /Hand that work off without waiting.*/,
    "Leave it to a Worker behind a Queue. If it follows a write, draw the arrow to that Queue from the database, so that no crash can lose it",
  ],
  [
    /Put the request into `loop.*/,
    "Give its first step a time under “every”, or keep the connection open",
  ],
  [/even with all three$/, "even while all three zones (data centers) are running"],
  [/^not answered; .*/, "an interviewer would ask this. Pick your answer under Questions"],
  [/^with (?:[a-f]|`\w+=[\w-]+`),/, "with your answer,"],
  [/^you chose (?:[a-f]|`\w+=[\w-]+`)(?=[,:])/, "your answer can work"],
  [/It can compute/, "You can split"],
];

/** The idea that settles a kind of finding. The first that fits its check and text counts. */
const IDEAS: readonly (readonly [RegExp, string, Idea["lesson"]?])[] = [
  [
    /before it can/,
    "Steps run from the top of the list down, so the marked step belongs below the other one.",
  ],
  [
    /never puts them/,
    "Data can be read only where it was written. Add that write to the other request, or read from the box that has the data.",
  ],
  [/reaches into/, "Delete this step, and let a service make the call."],
  [
    /has nowhere to go/,
    "A cache holds only part of the data. The same read must follow, from the store that has all of it. If that step is there already, move it below this step.",
  ],
  [/which can lose them/, "Write them to a database or an object store."],
  [
    /^sizes .*shard key/,
    "The key decides which shard has a row. A good key spreads the load evenly, and every request that reads the row knows the key.",
    "shardKey",
  ],
  [
    /^sizes/,
    "Divide its load by what one machine can do, or start small and see what happens.",
    "sizing",
  ],
  [
    /^coldCache/,
    "Until the cache has filled again, all its reads reach this box, which needs room for them.",
    "coldCache",
  ],
  [/^peak/, "The provider cannot grow, so call it less often."],
  [
    /^zone/,
    "A third of the machines can fail at once, and the rest must carry the peak.",
    "sizing",
  ],
  [
    /^latency/,
    "Wait for less: read from a cache, prepare the answer ahead of time, or leave work to a queue.",
  ],
  [
    /^crash .*can die after its write/,
    "Writing and passing it on are two steps, and a server can die between them. Let the database feed a Queue instead: it reports each write from its own log (a change stream), so none is lost. A Worker then takes this step.",
    "outbox",
  ],
  [
    /^(?:retry|race|crash)/,
    "To change what you have said about a step, click your answer under it.",
  ],
  [
    /^hotKey .* reads a second/,
    "One key lives on one shard, so more shards do not help. Read it from a cache first: select the step before this one, and add that read after it.",
    "hotKey",
  ],
  [
    /^hotKey/,
    "One key lives on one shard, so more shards do not help. Write in batches (“every” at the step), or split the key.",
    "hotKey",
  ],
  [/your design lacks/, "To add a step, pick its request above the board, and press “Add steps”."],
  [/with `\w+=/, "To change your answer, click it under the step."],
  [/^shardKeys/, "Pick another shard key for this box.", "shardKey"],
];

export function findingTitle({ check, label, box }: Finding): string {
  if (check === "sizes") return `Size ${box}`;
  return check === "peak" ? "Overloaded at the peak" : label;
}

export function findingText({ text, box }: Finding): string {
  const words = CLICKS.reduce(
    (it, [typed, clicked]) => it.replace(typed, clicked),
    text.replace(/ \(line \d+\)| in line \d+/g, "").replace(/\bline \d+/g, "another line"),
  );
  const isName = box !== undefined && words.startsWith(box);
  return (isName ? words : words.replace(/^./, (it) => it.toUpperCase())).replace(
    /(?<![.?])$/,
    ".",
  );
}

export function ideaFor(subject: Subject, calculation: Calculation, finding: Finding): Idea {
  const { check, text, lacksFieldOf, lacksStep } = finding;
  if (lacksFieldOf !== undefined) {
    const operation = subject.system.operations.find(({ id }) => id === lacksFieldOf);
    return {
      idea: `Under Sheet, write ${operation ? `the operation “${operation.label}” in your API` : `the table “${lacksFieldOf}” in your data model`}, and include that field.`,
    };
  }
  if (lacksStep !== undefined) {
    const { request, step, before } = lacksStep;
    return {
      idea: `Add the step “${stepText(step)}” to “${subject.task.requests[request]?.label}”${before ? `, before “${stepText(stepOf(before))}”` : ""}.`,
    };
  }
  const [, idea, lesson] = IDEAS.find(([pattern]) => pattern.test(`${check} ${text}`)) ?? [];
  return cureIdea(subject, calculation, finding) ?? { idea, lesson };
}
