import { expect, test } from "vitest";
import { gradeChanged } from "../../../graders/fixtures/design-sheet.ts";
import { dataModelLines } from "./data-model-lines.ts";

function adviceOn(dataModel: string): string | undefined {
  return dataModelLines(gradeChanged("whatsapp", { dataModel })).find(
    ({ id }) => id === "dataModel.messages",
  )?.more;
}

test("a table without its keys is told what to write, and writing that helps", () => {
  expect(adviceOn("messages(chatId, text)")).toContain("write `pk` after");
  expect(adviceOn("messages(id pk, chatId, text)")).toContain("write `index` after");
  expect(adviceOn("messages(id pk, chatId index, text)")).not.toContain("write");
});
