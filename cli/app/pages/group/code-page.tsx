import type { ReactElement } from "react";
import { CODE_WITHHELD, NO_SHARED_CODE } from "../../../ui/group/shared-code-words.ts";
import { CodeBlock } from "../../../ui/markdown/code-block.tsx";
import { EmptyState } from "../../../ui/parts/empty-state.tsx";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { useData } from "../../data/use-workspace.ts";

/** The other members' code for one kata, as text. */
export function CodePage({ slug }: { readonly slug: string }): ReactElement {
  const { isSolved, entries } = useData(["group", "code", slug], ({ group }) =>
    group.code({ kata: slug }),
  );
  const title = `${slug}: the group's code`;
  return (
    <div className="page group-page">
      <title>{`${title} · kata`}</title>
      <PageHeader isCompact title={title}>
        <ButtonLink href={ADDRESS.kata(slug)}>Open this kata</ButtonLink>
        <ButtonLink href={ADDRESS.group}>Back to the group</ButtonLink>
      </PageHeader>
      {entries.length === 0 && (
        <EmptyState title={isSolved ? "No code yet" : "Solve it first"}>
          {isSolved ? NO_SHARED_CODE : CODE_WITHHELD}
        </EmptyState>
      )}
      {entries.map(({ member, points, language, code }) => (
        <section key={member}>
          <h2>
            <bdi>{member}</bdi> <small className="soft">reports {points} points</small>
          </h2>
          <CodeBlock code={code} language={language} />
        </section>
      ))}
    </div>
  );
}
