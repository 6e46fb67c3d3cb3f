import type { ReactElement } from "react";
import {
  type AppliedLine,
  attributeOf,
  ignoredText,
  lineNotesText,
  lineOf,
  type LinePlace,
  printLine,
} from "../../../../graders/designs/index.ts";

/** Says how kata reads a line, what its new phrases mean, which words it ignores, and what else it changes. */
export function LineReading({
  place,
  result,
  notes,
  ignored,
}: AppliedLine & { readonly place: LinePlace }): ReactElement {
  const old = lineOf(place).parts;
  const meanings = new Set<string | undefined>();
  for (const [at, { attributes }] of (result ? lineOf(result).parts : []).entries())
    for (const [name, value] of attributes)
      if (name !== "mode" && !/^\d/.test(value) && old[at]?.attributes.get(name) !== value)
        meanings.add(attributeOf(place.subject.task, name)?.choices[value]?.replace(/\.?$/, "."));
  return (
    <>
      {result && (
        <p>
          kata reads this as{" "}
          <b translate="no">
            {result.at.from} → {result.at.to}: {printLine(lineOf(result))}
          </b>
          . {[...meanings].join(" ")}
        </p>
      )}
      {ignored.length > 0 && <p>{ignoredText(ignored)}</p>}
      <p className="line-notes">{lineNotesText(notes)}</p>
    </>
  );
}
