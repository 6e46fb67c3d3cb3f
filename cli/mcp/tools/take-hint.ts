import { z } from "zod";
import { hintFor, NO_SETUP_HINT } from "../../../graders/rounds/index.ts";
import { findKataSlug } from "../find-slug.ts";
import { openChoices } from "../question-text.ts";
import { Round } from "../round.ts";
import { bulletList, defineTool } from "../tool.ts";

const COUNTED = "Hints are counted, so call it only when the user asks for one.";

export const TAKE_HINT = defineTool({
  name: "take_hint",
  title: "Take the next hint",
  description: `Returns the next hint for a kata, or for the last question from next_question. ${COUNTED}`,
  input: z.strictObject({
    kata: z.string().max(200).optional().describe("Not in an interview"),
  }),
  inApp: {
    description: `Returns the next hint for the last question from next_question. ${COUNTED}`,
    input: z.strictObject({}),
  },
  isReadOnly: false,
  async run(call, { kata }) {
    if (kata) {
      const slug = await findKataSlug(kata, call.workspace.katas);
      const taken = await call.workspace.katas.takeHint({ slug });
      const [onFailure] = taken.onFailures;
      if (onFailure !== undefined && taken.open.length === 0) return onFailure;
      const { open, total } = (await call.workspace.katas.read({ slug })).hints;
      // Merges in the hint just taken, which is missing from `open` if it could not be recorded.
      const hints = [...new Set([...open, ...taken.open])];
      return bulletList(`${hints.length} of ${total} hints, the newest last:`, hints);
    }
    const round = await Round.underWay(call);
    if (round.session.isAskingSetup) return NO_SETUP_HINT;
    // The first hint lists the question's choices. The terminal shows them with the question, and the general hint
    // assumes that they are known.
    const choices = openChoices(round)?.choices.map(({ id, meaning }) => meaning || id) ?? [];
    const options = bulletList("Weigh these options, of which some are wrong:", choices);
    const isRepeat =
      round.session.events.findLast((event) => event.kind === "hint")?.text === options;
    const text = options === "" || isRepeat ? hintFor(round.session, round.sheet) : options;
    await round.log([{ kind: "hint", text }]);
    return `Hint ${round.session.hints} of this interview: ${text}`;
  },
});
