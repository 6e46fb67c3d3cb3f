import { type ComponentType, lazy } from "react";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import type { Workspace } from "../../workspace/api/workspace.ts";
import type { IconName } from "../controls/icon.tsx";
import { Routes as TodayRoutes } from "../pages/today/routes.tsx";

export interface Section {
  readonly label: string;
  readonly icon: IconName;
  /** Its pages have addresses under these. The navigation links to the first. */
  readonly roots: readonly [string, ...string[]];
  readonly Routes: ComponentType;
  /** Whether the navigation lists it. By default, it does. */
  readonly isListed?: (workspace: Workspace) => boolean;
}

/** The app's sections, in the order of the navigation. Today is the first page, so it comes with the shell. */
export const SECTIONS: readonly Section[] = [
  { label: "Today", icon: "today", roots: [ADDRESS.today, ADDRESS.plan], Routes: TodayRoutes },
  {
    label: "Lessons",
    icon: "lessons",
    roots: [ADDRESS.lessons],
    Routes: onFirstVisit(() => import("../pages/lessons/routes.tsx")),
  },
  {
    label: "Code",
    icon: "katas",
    roots: [ADDRESS.katas, "/scaling"],
    Routes: onFirstVisit(() => import("../pages/katas/routes.tsx")),
  },
  {
    label: "Design",
    icon: "designs",
    roots: [ADDRESS.designs, "/rounds", ADDRESS.interview()],
    Routes: onFirstVisit(() => import("../pages/designs/routes.tsx")),
  },
  {
    label: "Drills",
    icon: "cards",
    roots: [ADDRESS.drills, ADDRESS.cards],
    Routes: onFirstVisit(() => import("../pages/drills/routes.tsx")),
  },
  {
    label: "Progress",
    icon: "progress",
    roots: [ADDRESS.progress],
    Routes: onFirstVisit(() => import("../pages/progress/routes.tsx")),
  },
  {
    label: "Group",
    icon: "group",
    roots: [ADDRESS.group],
    Routes: onFirstVisit(() => import("../pages/group/routes.tsx")),
  },
  {
    label: "Storage",
    icon: "storage",
    roots: [ADDRESS.storage],
    Routes: onFirstVisit(() => import("../pages/storage/routes.tsx")),
    isListed: ({ storage }) => storage !== undefined,
  },
  {
    label: "Manual",
    icon: "manual",
    roots: [ADDRESS.manual],
    Routes: onFirstVisit(() => import("../pages/manual/routes.tsx")),
  },
  {
    label: "Search",
    icon: "search",
    roots: [ADDRESS.search],
    Routes: onFirstVisit(() => import("../pages/search/routes.tsx")),
  },
];

export function sectionAt(address: string): Section | undefined {
  const [root = ""] = /^\/\w*/.exec(address) ?? [];
  return SECTIONS.find(({ roots }) => roots.includes(root));
}

function onFirstVisit(load: () => Promise<{ Routes: ComponentType }>): ComponentType {
  return lazy(async () => ({ default: (await load()).Routes }));
}
