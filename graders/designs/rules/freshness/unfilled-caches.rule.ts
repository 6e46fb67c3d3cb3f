import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { inNotation, type Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";

const MESSAGES = {
  "cache-not-filled": defineMessage({
    skill: "caching",
    isOmission: true,
    word: (p: { data: string; box: string }): Message => ({
      what: `No step puts \`${p.data}\` into ${p.box}, so every read of that cache misses.`,
      why: "A miss fetches nothing either, so the cache has nothing to keep.",
      hint: "After a miss, read the data from its database. Or write it to the cache whenever it changes.",
      lesson: "cache",
      action: {
        ...inNotation(`Add a step that sends \`write ${p.data}\` to ${p.box}.`),
        app: `Draw an arrow to ${p.box} that writes \`${p.data}\`.`,
      },
    }),
    headline: (p) => [`Nothing fills ${p.box}`, "Every read there misses."],
    examples: [{ data: "links", box: "Redis" }],
  }),
};

export const UNFILLED_CACHES_RULE: Rule<typeof MESSAGES> = {
  title: "Each cache has a source for its data",
  topic: "steps",
  stage: "request",
  find: unfilledCaches,
  messages: MESSAGES,
};

/** Finds caches that always miss, because no step fills them and they have no origin. */
function unfilledCaches(blueprint: Blueprint, { steps }: Route): Finding[] {
  return steps
    .filter((step) => blueprint.isAlwaysEmpty(step))
    .map((step) =>
      gate({ rule: "cache-not-filled", params: { data: step.name, box: step.to.name } }, step),
    );
}
