import type { ReactElement } from "react";

/** Says that the words below are the model's, and not kata's. */
export function OpinionMark({ isOutdated }: { readonly isOutdated: boolean }): ReactElement {
  return (
    <p className="opinion-mark">
      <b>Your model’s opinion.</b>{" "}
      {isOutdated ? <em>Outdated: your design has changed.</em> : "It can be wrong."}
    </p>
  );
}
