import { type PageData, parsePageData } from "../../ui/worksheet/page-data.ts";

export const PAGE: PageData = parsePageData(document.getElementById("data")?.textContent ?? "");
