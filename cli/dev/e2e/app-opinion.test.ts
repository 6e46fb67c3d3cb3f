import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished } from "vitest";
import { shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { connectedTo, startMockModel } from "./mock-model.ts";
import { openApp } from "./opened-app.ts";
import { awkwardFolder } from "./run-cli.ts";
import { seriousFaults } from "./serious-faults.ts";
import { WhiteboardPage } from "./whiteboard-page.ts";

describe("the model's opinion in the app", IN_BROWSER, () => {
  test("after a pass, the model names a concern, and responds to the answer", async ({ page }) => {
    const mock = await startMockModel();
    onTestFinished(mock.stop);
    const [cwd, sheet] = [awkwardFolder(), shortenerSheet()];
    mkdirSync(join(cwd, "worksheets"));
    writeFileSync(join(cwd, "worksheets", "url-shortener.md"), sheet);
    const app = await openApp(cwd, [], await connectedTo(mock));
    const line = sheet.split("\n").indexOf("Counter->>MySQL: write clicks") + 1;
    const question = "Counter dies between two writes. What happens?";
    mock.will(
      { name_concerns: { concerns: [{ line, flaw: "Clicks are lost.", isSure: true, question }] } },
      { respond: { lacks: "Its batch is gone.", followUp: "How many clicks is that?" } },
    );

    await app.visit(page, "/designs/url-shortener");
    await new WhiteboardPage(page).stage("Review").click();
    await page.getByRole("button", { name: "Second opinion" }).click();
    await page.getByRole("button", { name: "Ask your model" }).click();
    await page.getByRole("heading", { name: question }).waitFor();
    await page.getByText("Counter → MySQL: write clicks").waitFor();
    await page.keyboard.type("It restarts.");
    await page.keyboard.press("Control+Enter");
    await page.getByText("Its batch is gone.").waitFor();
    expect(await seriousFaults(page)).toEqual([]);
  });
});
