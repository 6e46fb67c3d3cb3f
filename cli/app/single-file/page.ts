import type { PageData } from "../../ui/worksheet/page-data.ts";

export const PAGE = JSON.parse(document.getElementById("data")?.textContent ?? "") as PageData;
