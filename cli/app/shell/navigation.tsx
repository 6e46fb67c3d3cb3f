import type { ReactElement } from "react";
import { Link, useLocation } from "wouter";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { Icon } from "../controls/icon.tsx";

const SECTIONS = [
  { name: "today", label: "Today", pages: /^\/(plan|$)/ },
  { name: "lessons", label: "Lessons", pages: /^\/lessons/ },
  { name: "katas", label: "Code", pages: /^\/katas/ },
  { name: "designs", label: "Design", pages: /^\/(designs|rounds)/ },
  { name: "cards", label: "Cards", pages: /^\/cards/ },
  { name: "progress", label: "Progress", pages: /^\/progress/ },
] as const;

export function Navigation(): ReactElement {
  const [address] = useLocation();
  return (
    <nav className="navigation" aria-label="Sections">
      <img src="icon.svg" alt="kata" width={30} height={30} />
      {SECTIONS.map(({ name, label, pages }) => (
        <Link
          key={name}
          href={ADDRESS[name]}
          aria-current={pages.test(address) ? "page" : undefined}
        >
          <Icon name={name} />
          {label}
        </Link>
      ))}
    </nav>
  );
}
