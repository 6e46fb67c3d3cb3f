import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import type { Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";

const MESSAGES = {
  "id-too-long": defineMessage({
    skill: "races",
    word: (p: { data: string; bits: number; keyBits: number }): Message => ({
      what: `This ID has ${p.bits} bits, but the short key of \`${p.data}\` holds only ${p.keyBits}.`,
      why: "The ID of this step is the key that users see. If you cut a long ID to fit, it can collide.",
      hint: "Take the key from a shared counter, or make a short one and let the store reject a key that is already in use.",
    }),
    headline: (p) => [
      "The ID does not fit its key",
      `It has ${p.bits} bits, and the key holds ${p.keyBits}.`,
    ],
    examples: [{ data: "links", bits: 128, keyBits: 41 }],
  }),
};

/** The width in bits of each fixed-length kind of ID. Other kinds can be as short as the design problem needs. */
const BITS: Readonly<Record<string, number>> = { uuid: 128, snowflake: 64 };

export const LONG_IDS_RULE: Rule<typeof MESSAGES> = {
  title: "An ID fits its short key",
  topic: "ids",
  stage: "request",
  find: longIds,
  messages: MESSAGES,
};

/** Finds UUIDs and Snowflake IDs that are too long for the design problem's short keys. */
function longIds(blueprint: Blueprint, { task, steps }: Route): Finding[] {
  if (task?.possibleIds === undefined) return [];
  const keyBits = Math.floor(Math.log2(blueprint.value(task.possibleIds)));
  return steps.flatMap((step) => {
    const bits = BITS[step.attributes.id ?? ""];
    return bits !== undefined && bits > keyBits && task.creates?.includes(step.name) === true
      ? gate({ rule: "id-too-long", params: { data: step.name, bits, keyBits } }, step)
      : [];
  });
}
