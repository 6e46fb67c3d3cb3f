import { type ReactElement, useEffect, useRef } from "react";
import { PageHeader } from "../../../ui/parts/page-header.tsx";

interface Props {
  readonly system: string;
  /** A few words above the title, such as "Stage 2 of 6". */
  readonly caption: string;
  readonly title: string;
}

/** Takes the focus on each new page, since the link that led there may be gone, or in a closed dialog. */
export function PageHeading({ system, caption, title }: Props): ReactElement {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), [title]);
  return (
    <>
      <title>{`${system}: ${title} · kata`}</title>
      <PageHeader title={title} context={caption} titleRef={heading} />
    </>
  );
}
