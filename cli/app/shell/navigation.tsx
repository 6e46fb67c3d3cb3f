import type { ReactElement } from "react";
import { Link, useLocation } from "wouter";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { Icon } from "../controls/icon.tsx";
import { useWorkspace } from "../data/use-workspace.ts";

const SECTIONS = [
  { name: "today", label: "Today", pages: /^\/(plan|$)/ },
  { name: "lessons", label: "Lessons", pages: /^\/lessons/ },
  { name: "katas", label: "Code", pages: /^\/(katas|scaling)/ },
  { name: "designs", label: "Design", pages: /^\/(designs|rounds)/ },
  { name: "cards", label: "Cards", pages: /^\/cards/ },
  { name: "progress", label: "Progress", pages: /^\/progress/ },
  { name: "storage", label: "Storage", pages: /^\/storage/ },
  { name: "manual", label: "Manual", pages: /^\/manual/ },
] as const;

export function Navigation(): ReactElement {
  const [address] = useLocation();
  const { storage } = useWorkspace();
  const sections = SECTIONS.filter(({ name }) => name !== "storage" || storage !== undefined);
  return (
    <nav className="navigation" aria-label="Sections">
      <img src="icon.svg" alt="kata" width={30} height={30} />
      {sections.map(({ name, label, pages }) => (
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
