import { type ReactElement, useDeferredValue, useMemo } from "react";
import { parseDiagram } from "../../../../graders/compat/index.ts";
import { type BoxKind, guessKind, textOf } from "../../../../graders/designs/index.ts";
import { FAMILY_OF_KIND } from "../../../ui/boxes/box-colors.ts";
import { boxHeight } from "../layout/box-size.ts";
import { layOut } from "../layout/lay-out.ts";
import { Picture } from "./picture.tsx";

/** By the brackets of a Mermaid shape, for a box whose label names no kind. */
const KINDS_OF_SHAPES: Readonly<Record<string, BoxKind>> = { "[(": "sql", "([": "client" };

const PAPER = { width: 820, height: 820 };

/** The picture of a sheet with one diagram, as the grader reads it. */
export function Flowchart({ source }: { readonly source: string }): ReactElement {
  const settled = useDeferredValue(source);
  return useMemo(() => {
    const { boxes, arrows, problems } = parseDiagram(settled);
    const drawn = arrows.flatMap(({ from, to, label, async: isHandOff, both }) => [
      { from, to, label, isHandOff },
      ...(both ? [{ from: to, to: from, isHandOff }] : []),
    ]);
    const sized = boxes.map(({ id, label }) => ({
      name: id,
      height: boxHeight(label),
      isClient: false,
    }));
    const [problem] = settled.trim() === "" ? [] : problems;
    return (
      <figure>
        <p className="problem" role="status">
          {problem && `Line ${problem.line}: ${textOf(problem, "app")}`}
        </p>
        {boxes.length > 0 && (
          <Picture
            boxes={boxes.map((box) => ({
              ...box,
              family:
                FAMILY_OF_KIND[guessKind(box.label) ?? KINDS_OF_SHAPES[box.shape] ?? "service"],
            }))}
            arrows={drawn}
            positions={layOut([{ boxes: sized, links: arrows }], PAPER)}
          />
        )}
      </figure>
    );
  }, [settled]);
}
