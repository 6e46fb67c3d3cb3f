import { type ReactElement, useState } from "react";
import { isAnswerLine, setFenceBody } from "../../../../graders/designs/index.ts";
import { TextArea } from "../../controls/text-field.tsx";
import { withCode } from "../findings/findings.tsx";
import { SheetPart } from "../sheet/sheet-part.tsx";
import { firstFieldOf } from "../state/graded-parts.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

const EXAMPLES = {
  dataModel: "One table a line, such as `books(id pk, isbn unique, year, index (year))`.",
  api: "One operation a line, such as `POST /books {title} -> 201 {id}`.",
  estimates: "",
} as const;

interface Props {
  readonly part: keyof typeof EXAMPLES;
  readonly onFocus: () => void;
}

/** The user's own tables or operations. The answers that kata stores among them stay out of sight. */
export function WrittenPart({ part, onFocus }: Props): ReactElement {
  const { sheet } = useWhiteboard();
  const [last, setLast] = useState<{ text: string; typed: string; answers: string[] }>();
  const field = firstFieldOf(sheet.text, part);
  const lines = field?.raw.split("\n") ?? [];
  const { typed, answers } =
    last?.text === sheet.text
      ? last
      : {
          typed: lines.filter((line) => !isAnswerLine(line)).join("\n"),
          answers: lines.filter(isAnswerLine),
        };
  return (
    <div onFocus={onFocus}>
      <p>{withCode(EXAMPLES[part])}</p>
      {field?.token !== undefined && <SheetPart part={field} edit={sheet.edit} />}
      {field && field.token === undefined && (
        <TextArea
          className="slot"
          aria-label={field.heading}
          value={typed}
          onText={(next) => {
            const text = setFenceBody(sheet.text, field, [next, ...answers].join("\n"));
            setLast({ text, typed: next, answers });
            sheet.edit(() => text, `fence ${field.line}`);
          }}
        />
      )}
    </div>
  );
}
