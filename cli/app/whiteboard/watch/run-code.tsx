import type { ReactElement } from "react";
import type { CodePiece, RunStep } from "../../../../graders/designs/index.ts";
import { DECIDING_NOTE } from "../../../ui/worksheet/run-words.ts";

/** A statement with its values. Each comparison is a box: as written, with its values, and its result. */
export function RunCode({ code }: Pick<RunStep, "code">): ReactElement {
  return (
    <code className="run-code" translate="no">
      {code.map((pieces, line) => (
        <span key={line}>
          {pieces.map((piece, at) => (
            <Piece key={at} piece={piece} />
          ))}
        </span>
      ))}
    </code>
  );
}

function Piece({ piece }: { readonly piece: CodePiece }): ReactElement | string {
  if (piece.kind === "text") return piece.text;
  if (piece.kind === "value") return <b>{piece.text}</b>;
  const { text, values, result, isDeciding } = piece;
  return (
    <span className="run-comparison" data-deciding={isDeciding}>
      <span>{text}</span> <span>{values}</span>{" "}
      <b>{isDeciding ? `${result} · ${DECIDING_NOTE}` : result}</b>
    </span>
  );
}
