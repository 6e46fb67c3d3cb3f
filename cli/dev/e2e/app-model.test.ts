import { readFileSync } from "node:fs";
import { describe, expect, onTestFinished } from "vitest";
import { filesUnder } from "../../../graders/files/index.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { startMockModel } from "./mock-model.ts";
import { openApp } from "./opened-app.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { screenWords } from "./screen-words.ts";
import { seriousFaults } from "./serious-faults.ts";

const KEY = "sk-0123456789abcdef";

describe("the user's own model", IN_BROWSER, () => {
  test("is listed, tested, connected and disconnected, and its key never comes back", async ({
    page,
  }) => {
    const mock = await startMockModel();
    onTestFinished(mock.stop);
    const env = { XDG_STATE_HOME: awkwardFolder() };
    const app = await openApp(undefined, [], env);
    let received = "";
    page.on("websocket", (socket) =>
      socket.on("framereceived", ({ payload }) => (received += String(payload))),
    );
    const click = (name: string) => page.getByRole("button", { name, exact: true }).last().click();
    const expectUsable = async () => {
      expect(await seriousFaults(page)).toEqual([]);
      expect((await screenWords(page)).length).toBeLessThanOrEqual(100);
    };

    await app.visit(page, "/");
    await page.getByRole("link", { name: "Model", exact: true }).click();
    await page.getByRole("radio", { name: /Compatible/ }).check();
    await page.getByLabel("Address").fill(mock.connection.address);
    await page.getByLabel("API key").fill(KEY);
    await click("List models");
    await page.getByLabel("Available models").selectOption({ index: 1 });
    await expectUsable();

    mock.server.nextRequestError(401, { message: `Incorrect key: ${KEY}` });
    await click("Test and connect");
    await page.getByRole("alert").getByText("it refused the key").waitFor();
    mock.will({ confirm: { word: "ready" } }, "Done.");
    await click("Test and connect");
    await page.getByRole("heading", { name: "is connected" }).waitFor();
    await page.getByText("Context length unknown").waitFor();
    await page.getByText(/^[1-9][\d,]* tokens today/).waitFor();
    await expectUsable();

    const doctor = await runCli(app.cwd, ["doctor", "--json"], env);
    const stored = await page.evaluate("JSON.stringify([localStorage, sessionStorage])");
    const workspace = filesUnder(app.cwd).map((file) => readFileSync(file, "utf8"));
    expect(received).toContain("keyPlace");
    expect(
      JSON.stringify([received, stored, workspace, app.cli.output, doctor, await page.content()]),
    ).not.toContain(KEY);

    await click("Disconnect");
    await page
      .getByRole("dialog")
      .or(page.getByRole("alertdialog"))
      .getByRole("button", { name: "Disconnect" })
      .click();
    await page.getByText("kata sends nothing").waitFor();
  });
});
