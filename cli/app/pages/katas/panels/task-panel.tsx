import { type ReactElement, useMemo } from "react";
import { Link } from "wouter";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { nameSharedRules } from "../../../../ui/report/check-words.ts";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import type { OpenKata } from "../../../../workspace/api/katas.ts";

export function TaskPanel({ chapter, statement }: OpenKata): ReactElement {
  const document = useMemo(
    () => ({ ...statement, text: nameSharedRules(statement.text) }),
    [statement],
  );
  return (
    <>
      {chapter.hasLesson && (
        <p className="soft">
          New to this? Read the lesson first:{" "}
          <Link href={ADDRESS.lesson(chapter.name)}>{chapter.title}</Link>
        </p>
      )}
      <Markdown document={document} />
      {statement.text.includes("kata/kit") && (
        <p className="soft">
          <Link href={ADDRESS.manualPage("authoring/harness/kit")}>The API of kata/kit</Link>
        </p>
      )}
    </>
  );
}
