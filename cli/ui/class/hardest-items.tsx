import type { ReactNode } from "react";
import type { ClassState, Item } from "../../../graders/class/index.ts";
import { isChallengeItem } from "../../../graders/designs/index.ts";
import { withCode } from "../markdown/with-code.tsx";
import { propertyTitle } from "../report/check-words.ts";
import { RecordTable } from "../table/record-table.tsx";

type Task = ClassState["katas"][number];

/** A table of a task's challenges and then its checks, each sorted with the most failed first. */
export function HardestItems({
  task: { slug, design },
  items,
}: {
  readonly task: Task;
  readonly items: readonly Item[];
}): ReactNode {
  // Hide the checks that nobody failed, and only count them, since a worksheet has dozens.
  const shown = items
    .filter(({ kind, failed }) => kind !== "check" || failed > 0)
    .toSorted(
      (a, b) =>
        Number(isChallengeItem(b)) - Number(isChallengeItem(a)) ||
        (a.kind === "check" ? b.failed - a.failed : 0) ||
        (b.percent ?? 0) - (a.percent ?? 0),
    );
  const unbroken = items.length - shown.length;
  return (
    <>
      {design && <p className="soft">{termsText(design)}</p>}
      {items.length === 0 && (
        <p>{design ? "No worksheet could be graded." : "No submission could be run."}</p>
      )}
      {shown.length > 0 && (
        <RecordTable
          label={`${design ? "Checks" : "Properties and budgets"} of ${slug}`}
          columns={
            design
              ? ["challenge or check, and its ID for an override", "failed", "commonest finding"]
              : ["property or budget", "failed", "commonest counterexample"]
          }
        >
          {shown.map((item) => (
            <ItemRow key={item.kind + item.id} {...item} />
          ))}
        </RecordTable>
      )}
      {unbroken > 0 && (
        <p className="soft">
          {shown.length > 0
            ? `Checks that nobody failed: ${unbroken}.`
            : "Nobody failed any check."}
        </p>
      )}
    </>
  );
}

function ItemRow(item: Item): ReactNode {
  const { id, kind, tried, failed, counterexample = "", shared } = item;
  return (
    <tr>
      <th scope="row">
        <span className="sentence">{withCode(propertyTitle(item))}</span>
        {kind === "check" && <code className="below">{id}</code>}
      </th>
      <td className="class-share">
        {failed} of {tried}
        {tried > 0 && (
          <progress
            className="progress-bar"
            data-tone="bad"
            value={failed}
            max={tried}
            aria-hidden
          />
        )}
      </td>
      <td>
        {shared && (
          <span className="sentence">
            {kind === "check" ? withCode(counterexample) : <code>{counterexample}</code>}
            <span className="below">
              {shared} of the {failed} who failed
            </span>
          </span>
        )}
      </td>
    </tr>
  );
}

function termsText({ version, set, maximum }: NonNullable<Task["design"]>): string {
  const pairs = Object.entries(set).map(([name, value]) => `${name}=${value}`);
  const changes = pairs.length === 0 ? "" : ` You changed these assumptions: ${pairs.join(", ")}.`;
  return `Every worksheet is out of ${maximum} points, and was graded by version ${version} of the problem.${changes} A design is tested under load only once all its requests work.`;
}
