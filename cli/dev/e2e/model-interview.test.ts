import { expect, onTestFinished } from "vitest";
import { IN_BROWSER, test } from "./chromium.ts";
import { connectedTo, startMockModel } from "./mock-model.ts";
import { openApp } from "./opened-app.ts";
import { awkwardFolder } from "./run-cli.ts";
import { screenWords } from "./screen-words.ts";
import { seriousFaults } from "./serious-faults.ts";

const MESSAGE = "A web server stores each link, and it never fails.";
const quote = "A web server stores each link";
const DRAWING = {
  boxes: [{ name: "Web", kind: "service", quote }],
  paths: [{ request: "shorten", steps: ["Client->>Web: shorten"], quote }],
};
const OPINION = {
  rubric: [{ row: "communication", score: 2, quote }],
  falseClaims: [{ quote: "and it never fails", correction: "Every machine can fail." }],
};

test("the model interviews, draws, is stopped, and rates", IN_BROWSER, async ({ page }) => {
  const mock = await startMockModel();
  onTestFinished(mock.stop);
  const app = await openApp(awkwardFolder(), [], await connectedTo(mock));
  const click = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const field = page.getByLabel("Your message");
  const marked = page.locator(".canvas .box.new");

  mock.will("Design a <b>URL</b> shortener.");
  await app.visit(page, "/designs/url-shortener/round");
  for (const name of [/^kata/, /^A friend/, /^Your AI assistant/, /^Your model/]) {
    await page.getByRole("radio", { name }).check();
    expect((await screenWords(page)).length).toBeLessThanOrEqual(100);
  }
  await click("Start the interview");
  await page.getByText("Design a <b>URL</b> shortener.").waitFor();

  let release: (reply: string) => void = () => {};
  const isWaiting = new Promise<void>((resolve) =>
    mock.will({ draw: DRAWING }, () => (resolve(), new Promise((reply) => (release = reply)))),
  );
  await field.fill(MESSAGE);
  await field.press("Enter");
  await isWaiting;
  await marked.getByText("Web").waitFor();
  await page.locator(".canvas .arrow.new").waitFor({ state: "attached" });
  await page.getByLabel("Drawn parts").getByText("New service box: Web").waitFor();
  expect(await field.inputValue()).toBe("");
  expect(await seriousFaults(page)).toEqual([]);

  await field.fill("Not sent yet");
  await field.press("Enter");
  await click("Stop");
  release("Too late.");
  await page.reload();
  await marked.waitFor();
  await click("Undo the drawing");
  await page.locator(".canvas [title=Web]").waitFor({ state: "detached" });
  expect(await field.inputValue()).toBe("Not sent yet");

  mock.will("Sorry. Where are the links?");
  await click("Continue");
  await page.getByText("Sorry. Where are the links?").waitFor();
  expect(await page.getByRole("log").innerText()).not.toMatch(/Too late|Not sent/);

  mock.will({ finish_round: OPINION }, "Done");
  await click("End");
  await click("End the interview");
  await page.getByText("Every machine can fail.").first().waitFor();
});
