import { createContext, type ReactNode, use } from "react";
import type { PageData } from "../../../ui/worksheet/page-data.ts";

export const PageContext = createContext<PageData | undefined>(undefined);

/** The page's static data. Unlike `useWhiteboard`, this causes no re-render after an edit. */
export function usePage(): PageData {
  const page = use(PageContext);
  if (page === undefined) throw new Error("no whiteboard encloses this component");
  return page;
}

/** The address at which the design on the board is compared with ours. Only the user's own design has one. */
export const CompareAddress = createContext<string | undefined>(undefined);

/** The button that copies a request for review. A page without a workspace has none. */
export const ReviewButton = createContext<ReactNode>(undefined);
