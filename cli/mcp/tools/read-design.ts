import { z } from "zod";
import { parseWorksheet } from "../../../graders/designs/index.ts";
import { revisionOf } from "../../../graders/rounds/index.ts";
import { designText } from "../../workspace/designs/design-text.ts";
import { requestTasks } from "../../workspace/designs/request-tasks.ts";
import { ownWorksheet, WorksheetName } from "../own-worksheet.ts";
import { roleRules } from "../role-rules.ts";
import { blankLine } from "../round-status.ts";
import { Round } from "../round.ts";
import { bulletList, defineTool, paragraphs } from "../tool.ts";

const DESCRIPTION =
  "Returns what is on the interview's board now, including the candidate's own edits.";

export const READ_DESIGN = defineTool({
  name: "read_design",
  title: "Read the design",
  description: `${DESCRIPTION} For a review, returns one of the user's worksheets with its problem and your rules.`,
  input: z.strictObject({ worksheet: WorksheetName }),
  inApp: { description: DESCRIPTION, input: z.strictObject({}) },
  isReadOnly: true,
  async run(call, { worksheet }) {
    const own = await ownWorksheet(call, worksheet);
    if (own !== undefined) {
      const { system, path, text } = own;
      return paragraphs(
        roleRules("reviewer"),
        `# ${path}`,
        system.prompt,
        bulletList("Requests:", requestTasks(system, parseWorksheet(text))),
        designText(system, text),
      );
    }
    const round = await Round.underWay(call);
    const { text } = round.sheet;
    return paragraphs(
      `Revision: ${revisionOf(text)}`,
      designText(round.session.system, text),
      blankLine(round),
    );
  },
});
