import type { ReactNode } from "react";

interface Props {
  readonly name: string;
  readonly tone?: "good" | "bad";
  readonly children: ReactNode;
}

/** An entry of a description list, or nothing if it has no content. */
export function Fact({ name, tone, children }: Props): ReactNode {
  if (children === undefined || children === "") return undefined;
  return (
    <>
      <dt>{name}</dt>
      <dd data-tone={tone}>{children}</dd>
    </>
  );
}
