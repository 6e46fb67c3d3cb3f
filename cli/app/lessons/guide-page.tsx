import type { ReactElement } from "react";
import { Markdown } from "../../ui/markdown/markdown.tsx";
import { NotFound } from "../controls/not-found.tsx";
import { useData } from "../data/use-workspace.ts";

export function GuidePage({ name }: { readonly name: string }): ReactElement {
  const guide = useData(["guide", name], ({ lessons }) => lessons.guide({ name }));
  if (guide === null) return <NotFound />;
  return (
    <div className="page">
      <title>{`${guide.title} · kata`}</title>
      <h1>{guide.title}</h1>
      <Markdown document={guide.document} />
    </div>
  );
}
