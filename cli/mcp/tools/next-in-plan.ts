import { z } from "zod";
import { leftOutPhrase } from "../../ui/progress/plan-summary.ts";
import { bulletList, defineTool, paragraphs } from "../tool.ts";

const MAX_LATER_STEPS = 5;

export const NEXT_IN_PLAN = defineTool({
  name: "next_in_plan",
  title: "See what is next in the plan",
  description: "Returns the user's next step in their study plan.",
  input: z.strictObject({}),
  isReadOnly: true,
  async run({ workspace }) {
    const { step, plan } = await workspace.plan.today();
    const later =
      plan?.steps.filter(
        ({ key, state, extra }) => state !== "done" && !extra && key !== step.key,
      ) ?? [];
    return paragraphs(
      `Next: ${step.title}. ${step.why}. The user runs: ${step.board ?? step.command}`,
      plan !== null &&
        `${plan.done} of the plan's ${plan.total} steps are done, and ${plan.behind} are overdue.`,
      plan?.interview ? `The interview is on ${plan.interview.date}.` : undefined,
      plan !== null && leftOutPhrase(plan),
      bulletList(
        "After that:",
        later
          .slice(0, MAX_LATER_STEPS)
          .map(({ date, title, board, command }) => `${date}: ${title} (${board ?? command})`),
      ),
    );
  },
});
