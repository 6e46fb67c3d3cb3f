import { describe, expect } from "vitest";
import { HAS_CHROMIUM, PATIENTLY, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";

/** Where the page differs from what the geometry check in `readable-board.test.ts` takes for granted. */
const DISAGREEMENTS = `{
  const canvas = document.querySelector(".canvas");
  const all = (selector) => [...canvas.querySelectorAll(selector)];
  const zoom = new DOMMatrix(getComputedStyle(all(".react-flow__viewport")[0]).transform).a;
  const drawerHeight = (it) => 5 + 14 * it.children.length;
  const list = (fault, elements) => elements.map((it) => fault + ": " + it.textContent);
  [
    ...(canvas.clientWidth < 860 || canvas.clientHeight < 640 ? ["the canvas is too small"] : []),
    ...list("too small", all(".box *, .hop *").filter((it) => zoom * parseFloat(getComputedStyle(it).fontSize) < 11)),
    ...list("cut off", all(".name, .use, .hops, .hop, .hop *").filter((it) => it.scrollWidth > it.clientWidth || it.scrollHeight > it.clientHeight + 1)),
    ...list("too full", all(".box").filter((it) => it.querySelector(".name").offsetTop < 0)),
    ...list("too tall", all(".tables").filter((it) => it.offsetHeight > drawerHeight(it))),
  ];
}`;

describe.runIf(HAS_CHROMIUM)("the board at 1440x900", () => {
  test("has the canvas, the fonts and the sizes that its layout assumes", async ({
    ownPage: page,
  }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await (await openApp()).visit(page, "/designs/ticket-booking/answer/board");
    await page.locator(".hop").first().waitFor();
    await expect.poll(() => page.evaluate(DISAGREEMENTS), PATIENTLY).toEqual([]);
    await page.getByLabel("Show a request").getByRole("button", { name: /^buy/ }).click();
    await page.locator(".hop b").first().waitFor();
    expect(await page.evaluate(DISAGREEMENTS)).toEqual([]);
  });
});
