import { readBoard } from "../../../../graders/designs/index.ts";
import type { PageData } from "../../../ui/worksheet/page-data.ts";
import type { Stage } from "./ui-state.ts";

/** The stage in which a worksheet opens. The user's own design never opens in Review. */
export function firstStage({ audience }: PageData, text: string): Stage {
  if (audience !== "candidate") return "review";
  return readBoard(text).boxes.every(({ kind }) => kind === "client") ? "scope" : "draw";
}
