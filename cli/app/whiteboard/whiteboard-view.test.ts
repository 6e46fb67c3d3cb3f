// @vitest-environment happy-dom
import { act } from "@testing-library/react";
import { describe, expect, test } from "vitest";
import { box, click, fill, press, renderBoard } from "./fixtures/render-board.tsx";

/** Opens a blank board in Draw, and adds a box of this kind. */
function boardWith(kind: string): () => string {
  const text = renderBoard("url-shortener");
  click("Draw", kind);
  press("Escape");
  press("Escape");
  return text;
}

function rename(from: string, to: string): void {
  if (box(from).getAttribute("aria-pressed") !== "true") click(box(from));
  click("Rename");
  fill("Name", to);
  press("Enter");
}

describe("a box keeps its identity", () => {
  test("it stays killed through a rename, undo and redo, and no ID is saved", () => {
    const text = renderBoard("url-shortener", "answers");
    const before = text();
    click("Try to break it", box("URL store"));
    click("Kill this box");
    rename("URL store", "URL store 2");
    expect(box("URL store 2").textContent).toContain("down");
    click("Undo");
    expect(box("URL store").textContent).toContain("down");
    click("Redo");
    expect(box("URL store 2").textContent).toContain("down");
    rename("URL store 2", "URL store");
    const withoutPlaces = text().replace(/\n\n<!-- positions[^]*?-->/, "");
    expect(withoutPlaces.replace(/ +/g, " ")).toBe(before.replace(/ +/g, " "));
  });

  test("a new box does not inherit the events of the box that had its name", () => {
    renderBoard("url-shortener", "answers");
    click("Try to break it", box("Redis"));
    click("Kill this box");
    rename("Redis", "Cache");
    click("Delete this box and its steps");
    press("/");
    fill(/^Add a box/, "Cache");
    press("Enter");
    expect(box("Cache").textContent).not.toContain("down");
    click("Undo", "Undo");
    expect(box("Cache").textContent).toContain("down");
  });
});

test("a new design opens in Scope, and Draw skips the estimates that are left", () => {
  const text = renderBoard("url-shortener");
  fill(/^New links per second/, "4000/s");
  press("Enter");
  expect(document.querySelector(".estimate [role=status]")?.textContent).toContain("too high");
  fill(/^New links per second/, "40/s");
  press("Enter");
  expect(document.activeElement?.closest("label")?.textContent).toBe("Storage for all links");
  click("Start drawing");
  expect(text()).toMatch(/^skipped: estimates$[^]*\| 40\/s \|/m);
});

test("Defend keeps the level, a typed answer and its rating, and shows our points only on request", async () => {
  const questionCount = () => document.querySelectorAll(".follow-ups li").length;
  renderBoard("uber", "answers");
  click("Defend");
  fill("Seniority", "staff");
  expect(document.querySelector(".follow-ups")?.textContent).toContain("match in batches");
  click(/match in batches/);
  fill("Your answer", "<b>In dense areas.</b>");
  expect(document.querySelector(".our-points")).toBeNull();
  click("Show our points");
  press("2");
  await act(async () => click("Save 1 of 3"));
  expect(document.querySelector(".defense h3")?.textContent).toContain("A region goes down");
  click("Skip", "Skip");
  expect(document.querySelector(".defense h3")?.textContent).toBe("That was the last question");
  const expectedCount = questionCount();
  click("Ask me more");
  expect(questionCount()).toBe(expectedCount + 3);

  click("Draw", "Defend", /match in batches.*You made 1 of 3/);
  expect(document.querySelector<HTMLTextAreaElement>(".defense textarea")?.value).toBe(
    "<b>In dense areas.</b>",
  );
  fill("Seniority", "mid");
  for (let left = questionCount(); left > 0; left -= 1) click("Skip");
  expect(document.querySelector(".defense dd")?.textContent).toBe("<b>In dense areas.</b>");
});

describe("shortcuts", () => {
  test("undo and redo work on every layout", () => {
    const text = boardWith("Cache");
    for (const [layout, keys] of Object.entries({
      QWERTY: { key: "z", code: "KeyZ", ctrlKey: true },
      Mac: { key: "z", code: "KeyZ", metaKey: true },
      Cyrillic: { key: "я", code: "KeyZ", ctrlKey: true },
      Greek: { key: "ζ", code: "KeyZ", ctrlKey: true },
      AZERTY: { key: "z", code: "KeyW", ctrlKey: true },
      QWERTZ: { key: "z", code: "KeyY", ctrlKey: true },
      "Caps Lock": { key: "Z", code: "KeyZ", ctrlKey: true },
      Dvorak: { key: "z", code: "Slash", ctrlKey: true },
    })) {
      press(keys.key, keys);
      expect(text(), `undo on ${layout}`).not.toContain("| Cache |");
      press(keys.key, { ...keys, key: keys.key.toUpperCase(), shiftKey: true });
      expect(text(), `redo on ${layout}`).toContain("| Cache |");
    }
  });

  test.for([
    { browser: "Chrome", isComposing: true },
    { browser: "Safari", isComposing: false, keyCode: 229 },
  ])("keys that compose a word in $browser change no box", (composing) => {
    const text = renderBoard("url-shortener");
    click("Draw");
    press("/");
    fill(/^Add a box/, "東京");
    press("Enter", composing);
    press("Escape", composing);
    expect(text()).not.toContain("東京");
    press("Enter");
    expect(text()).toContain("| 東京 | service |");
  });

  test("redo works where Shift gives a symbol, as on an Arabic layout", () => {
    const text = boardWith("Cache");
    click("Undo");
    press("~", { code: "KeyZ", ctrlKey: true, shiftKey: true });
    expect(text()).toContain("| Cache |");
  });

  test("another key in the place of Z, and AltGr+Z, undo nothing", () => {
    const text = boardWith("Cache");
    for (const key of ["w", ";", "à"]) press(key, { code: "KeyZ", ctrlKey: true });
    press("z", { code: "KeyZ", ctrlKey: true, altKey: true });
    expect(text()).toContain("| Cache |");
  });

  test("keys move and delete the box that has the focus, and leave a field's text alone", () => {
    const text = boardWith("Cache");
    click(box("Cache"));
    click("Details");
    fill("Replicas", "2");
    press("Backspace");
    press("Escape");
    expect(box("Cache").getAttribute("aria-pressed")).toBe("true");
    expect(text()).toMatch(/\| Cache \| cache \|.*\| 2 \|/);
    const left = () => Number(/^(\S+) \S+ Cache$/m.exec(text())?.[1]);
    const start = left();
    click(box("Cache"));
    press("ArrowRight");
    press("ArrowRight");
    expect(left()).toBe(start + 40);
    press("Delete");
    const deleted = text();
    expect(deleted).not.toContain("| Cache |");
    click("Undo");
    click(box("Cache"));
    click("Delete this box and its steps");
    expect(text()).toBe(deleted);
  });
});
