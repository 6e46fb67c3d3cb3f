import { type ReactNode, use } from "react";
import { type Box, technologiesOfBox } from "../../../../graders/designs/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { HasLessons } from "./lesson-link.tsx";

/** Links to the reference pages of the products that match a box. */
export function TechnologyLinks({ box: { name, kind } }: { readonly box: Box }): ReactNode {
  const technologies = technologiesOfBox(name, kind);
  if (!use(HasLessons) || technologies.length === 0) return undefined;
  return (
    <p className="technology-links soft">
      Read about:
      {technologies.map(({ name: page, title, purpose, niche }) => (
        <span key={page}>
          <a href={`#${ADDRESS.technology(page)}`} title={purpose}>
            {title}
          </a>
          {niche !== undefined && ` (${niche})`}
        </span>
      ))}
    </p>
  );
}
