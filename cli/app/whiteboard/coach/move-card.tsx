import type { ReactElement } from "react";
import {
  adviceOf,
  type Move,
  statementOf,
  stepText,
  textOf,
  toTenth,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { partsInWords } from "../../../ui/worksheet/report-summary.ts";
import { useAddBox } from "../actions/use-add-box.ts";
import { findingTitle } from "../findings/finding-title.ts";
import { firstLineOf } from "../state/graded-parts.ts";
import { RepairButton } from "../findings/finding-list.tsx";
import { useShow, useShowFinding } from "../state/use-show.ts";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { howToDraw } from "../words/step-words.ts";
import { type Advice, Card } from "./card.tsx";
import { useFollowBox } from "./use-follow-box.ts";
import { useIdea } from "./use-idea.ts";
import { useDispatch } from "../state/use-ui.ts";

interface Props {
  readonly move: Move;
  readonly report: WorksheetReport;
}

export function MoveCard(props: Props): ReactElement {
  const { move } = props;
  useFollowBox(move.kind === "settle" ? move.finding : undefined);
  return (
    <Card
      caption={move.kind === "done" ? "Passed" : "Next"}
      {...useIdea(move)}
      {...useAdvice(props)}
    >
      {move.kind === "settle" && <RepairButton finding={move.finding} />}
    </Card>
  );
}

function useAdvice({ move, report }: Props): Advice {
  const { sheet, ui, subject } = useWhiteboard();
  const dispatch = useDispatch();
  const { isTracing } = useTracing();
  const show = useShow();
  const showFinding = useShowFinding();
  const addBox = useAddBox();
  switch (move.kind) {
    case "correct":
      return {
        title: "Correct what kata cannot read",
        text: textOf(move.problem, "app"),
        action: ["Show me", () => show(move.problem.line)],
        tone: "warn",
      };
    case "addBoxes":
      return {
        title: "Give the client something to call",
        text: "Start with a service, which runs your code. Then draw each request, and add boxes from the palette as you need them.",
        action: ["Add a service", () => addBox("service")],
      };
    case "draw": {
      const { request, steps } = move;
      const isDrawing = isTracing && ui.diagram === request && ui.view === "board";
      return {
        title: `Draw “${subject?.task.requests[request]?.label}”`,
        text: `Click the boxes that this request passes through, in order.${steps.length === 0 ? "" : ` Still missing: ${steps.map(stepText).join(", ")}.`}`,
        idea: isDrawing ? subject && howToDraw(subject.task, request, steps[0]) : undefined,
        action: !isDrawing && ["Draw this request", () => dispatch.traceRequest(request)],
      };
    }
    case "answer": {
      const { kind, lines } = move.question;
      return kind === "proposal"
        ? {
            title: "Confirm what your lines mean",
            text: "A line in English counts once you have confirmed what it does.",
            action: ["Show me", () => show(undefined)],
          }
        : {
            title: "Answer a question",
            text: statementOf(move.question),
            idea: adviceOf(move.question, "app"),
            action: ["Show the choices", () => show(lines[0])],
          };
    }
    case "write": {
      const { part, name } = move;
      const isTable = part === "dataModel";
      return {
        title: `Write the ${isTable ? "table" : "operation"} “${name}”`,
        text: isTable
          ? `The client's key needs a unique column, so that the database refuses a retry. Start with \`${name}(id pk, idempotencyKey unique)\`, and add what else a row holds.`
          : "The client has to send its key along. Give the operation a field for it, like `{idempotencyKey}`.",
        idea: "Use the same name for the key in your table and in your API.",
        lesson: "retries",
        action: [
          isTable ? "Open the data model" : "Open the API",
          () => dispatch.showSheetLine(firstLineOf(sheet.text, part)),
        ],
      };
    }
    case "settle": {
      const { finding } = move;
      return {
        title: findingTitle(finding),
        text: statementOf(finding),
        action: [finding.lacksStep ? "Draw that step" : "Show me", () => showFinding(finding)],
        ...(finding.isQuestion !== true && { tone: finding.isGate ? "bad" : "warn" }),
      };
    }
    case "fillIn": {
      const [first = "estimates"] = move.parts;
      return {
        title: "This design holds up",
        text: `To pass, you still need at least half of the points for ${partsInWords(move.parts)}.`,
        action: [
          `Fill in ${partsInWords([first])}`,
          () => {
            dispatch.showSheetLine(firstLineOf(sheet.text, first));
            dispatch.showTab("result");
          },
        ],
        tone: "good",
      };
    }
    default:
      return {
        title: "This design holds up",
        text: `You pass with ${toTenth(report.total.points)} of ${report.total.of} points. Now turn up the traffic, and see which box overloads first.`,
        action: ["See the result", dispatch.showResult],
        tone: "good",
      };
  }
}
