import type { Finding } from "../../../../graders/worksheet/advice/findings.ts";
import { withoutLines } from "./report-words.ts";

/** Where the grader says what to type, the board says what to click. */
const CLICKS: readonly (readonly [RegExp, string])[] = [
  [
    /The arrow `->>` waits.*/,
    "Put a queue and a worker in between, or set the step to “hands off”",
  ],
  [
    /Put the request into `loop.*/,
    "Give its first step a time under “every”, or keep the connection open",
  ],
  [/^not answered; .*/, "an interviewer would ask this. Pick your answer under Questions"],
  [/^with (?:[a-f]|`\w+=[\w-]+`),/, "with your answer,"],
  [/^you chose (?:[a-f]|`\w+=[\w-]+`)(?=[,:])/, "your answer can work"],
  [/It can compute/, "You can split"],
];

/** The idea that settles a kind of finding. The first that fits its check and text counts. */
const IDEAS: readonly (readonly [RegExp, string])[] = [
  [
    /never puts them/,
    "Data can be read only where it was written. Add that write to the other request, or read from the box that has the data.",
  ],
  [/reaches into/, "Delete this step, and let a service make the call."],
  [
    /has nowhere to go/,
    "A cache holds only part of the data. Draw the same read again, to the store that has all of it.",
  ],
  [/which can lose them/, "Write them to a database or an object store."],
  [
    /^sizes .*shard key/,
    "The key decides which shard has a row. A good one spreads the load, and is known to whoever reads.",
  ],
  [/^sizes/, "Divide its load by what one machine can do, or start small and see what happens."],
  [
    /^(?:peak|coldCache)/,
    "Give it more machines, or send it less work, for example with a cache in front.",
  ],
  [/^zone/, "A third of the machines can fail at once, and the rest must carry the peak."],
  [
    /^latency/,
    "Wait for less: read from a cache, prepare the answer ahead of time, or leave work to a queue.",
  ],
  [
    /^crash .*can die after its write/,
    "Let the database pass its own changes on: an arrow from it to a queue, and from there to a worker that takes this step.",
  ],
  [
    /^(?:retry|race|crash)/,
    "To change what you have said about a step, click your answer under it.",
  ],
  [
    /^hotKey .* reads a second/,
    "One key lives on one shard, so more shards do not help. Read it from a cache first: select the step before this one, and add that read after it.",
  ],
  [
    /^hotKey/,
    "One key lives on one shard, so more shards do not help. Write in batches (“every” at the step), or split the key.",
  ],
  [/your design lacks/, "To add a step, pick its request above the board, and press “Add steps”."],
  [/with `\w+=/, "To change your answer, click it under the step."],
  [/^shardKeys/, "Pick another shard key for this box."],
  [/^cost .*traffic to users/, "Files cost less when a CDN sends them."],
];

export function findingTitle({ check, label, box }: Finding): string {
  if (check === "sizes") return `Size ${box}`;
  return check === "peak" ? "Overloaded at the peak" : label;
}

export function findingText({ text, box }: Finding): string {
  const words = CLICKS.reduce(
    (it, [typed, clicked]) => it.replace(typed, clicked),
    withoutLines(text),
  );
  const isName = box !== undefined && words.startsWith(box);
  return (isName ? words : words.replace(/^./, (it) => it.toUpperCase())).replace(
    /(?<![.?])$/,
    ".",
  );
}

export function ideaFor({ check, text, lacksFieldOf }: Finding): string | undefined {
  if (lacksFieldOf !== undefined) return "Your tables and your API are under Sheet.";
  return IDEAS.find(([pattern]) => pattern.test(`${check} ${text}`))?.[1];
}
