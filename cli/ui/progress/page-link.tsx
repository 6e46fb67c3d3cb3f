import { createContext, type ReactNode, use } from "react";

type PageKind = "kata" | "lesson" | "design" | "round" | "chapterCards" | "kataHistory";

/** Gives the address of a page. The app provides it; a single file has no other pages. */
export const HrefContext = createContext<((kind: PageKind, name: string) => string) | undefined>(
  undefined,
);

interface Props {
  readonly to: PageKind;
  /** Undefined if this one has no page. */
  readonly name: string | undefined;
  readonly children: ReactNode;
}

export function PageLink({ to, name, children }: Props): ReactNode {
  const hrefOf = use(HrefContext);
  return hrefOf && name !== undefined ? <a href={hrefOf(to, name)}>{children}</a> : children;
}
