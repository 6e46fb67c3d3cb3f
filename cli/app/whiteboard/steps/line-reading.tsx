import type { ReactElement } from "react";
import {
  type AppliedLine,
  attributeOf,
  type LineNote,
  lineOf,
  type LinePlace,
  PLACEHOLDER,
  printLine,
} from "../../../../graders/designs/index.ts";

const NOTES: Readonly<Record<LineNote["rule"], (params: LineNote["params"]) => string>> = {
  unread: ({ name }) =>
    PLACEHOLDER.test(name)
      ? `Fill in the ${PLACEHOLDER.exec(name)?.[1]} in “${name}”. Tab goes to the next blank.`
      : `kata cannot read “${name}” yet. Name a technique, say when the step runs (“every 10s”), or describe another step by its box or data.`,
  "no-target": () => "Which box gets this step? Start with “Caller -> Target:”.",
  "no-caller": ({ name }) => `Which box calls ${name}? Start with “Caller -> ${name}:”.`,
  impossible: ({ name }) => `“${name}” is not possible between these boxes, or at this position.`,
  comment: ({ name }) => `“${name}” is saved as a comment, which kata does not grade.`,
  default: ({ name }) => `Assumes ${name}, unless you type an amount.`,
  "not-at-delivery": ({ name }) =>
    `A delivery says when to ack. Type “${name}” on the consumer’s call or write.`,
  "left-out": ({ name }) => `Leaves out “${name}”, which stays as a comment.`,
  unchanged: () => "This changes nothing that kata grades.",
  "new-step": ({ name }) => `Adds a step after “${name}”.`,
  removed: ({ name }) => `Removes “${name}”.`,
  joined: ({ name }) => `Moves the step “${name}” into this transaction.`,
  "no-operation": () => "Say what the step does: read, write, delete, send, call or reply.",
  "new-hop": ({ name, owner }) => `Adds the step ${owner} → ${name} before it.`,
  "new-box": ({ name }) => `Adds the box ${name}.`,
  "new-data": ({ name, owner }) => `Adds ${name} to ${owner}.`,
  "new-column": ({ name, owner }) => `Adds the column ${name} to ${owner}.`,
  "new-unique": ({ name, owner }) => `Makes ${name} a unique column of ${owner}.`,
  "new-parameter": ({ name }) => `Adds the parameter ${name} to this request’s API.`,
};

/** Says how kata reads a line, what its new phrases mean, and what else it changes. */
export function LineReading({
  place,
  result,
  notes,
  needsPick,
}: AppliedLine & { readonly place: LinePlace; readonly needsPick: boolean }): ReactElement {
  if (needsPick) return <p>Pick a suggested phrase, or keep typing.</p>;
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
      <p className="line-notes">{notes.map(({ rule, params }) => NOTES[rule](params)).join(" ")}</p>
    </>
  );
}
