import type { ReactElement, ReactNode } from "react";

export type ArithmeticRow = readonly [topic: string, text: ReactNode];

/** The steps from a box's load to its size. */
export function Arithmetic({ rows }: { readonly rows: readonly ArithmeticRow[] }): ReactElement {
  return (
    <dl className="review-arithmetic">
      {rows.map(([topic, value]) => (
        <div key={topic}>
          <dt>{topic}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
