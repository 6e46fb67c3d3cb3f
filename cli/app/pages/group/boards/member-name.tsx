import type { ReactElement } from "react";
import type { Choice } from "./column.ts";

/** A name is isolated, so that its writing direction cannot reorder the text around it. Ours looks unlike any member's. */
export function MemberName({ choice }: { readonly choice: Choice }): ReactElement {
  const { name, entry } = choice;
  if (entry === undefined)
    return (
      <span className="pill" data-tone="strong">
        {name}
      </span>
    );
  return (
    <span className="member-name">
      <bdi title={name}>{name}</bdi>
    </span>
  );
}
