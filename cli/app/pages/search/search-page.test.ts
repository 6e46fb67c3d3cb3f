// @vitest-environment happy-dom
import { fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderPage } from "../fixtures/render-page.tsx";
import { SearchPage } from "./search-page.tsx";

/** Presses Enter on a query whose results come only when the test lets them. */
function submitEarly(query: string, fit = "words") {
  let answer = (): void => {};
  const answered = new Promise<void>((resolve) => (answer = resolve));
  const find = async (wanted: { query: string }) => {
    await answered;
    const name = wanted.query;
    const result = { isHeldBack: false, address: `/lessons/${name}`, page: name, heading: name };
    return [{ kind: "lesson", results: [{ ...result, fit, excerpt: [] }] }];
  };
  const address = renderPage(SearchPage, { search: { find } } as never, "/search");
  const type = (value: string) =>
    fireEvent.change(screen.getByRole("searchbox"), { target: { value } });
  type(query);
  fireEvent.submit(screen.getByRole("search"));
  return { address, type, answer };
}

test("an Enter that comes before the results opens the first of them", async () => {
  const { address, answer } = submitEarly("caching");
  answer();
  await expect.poll(address).toBe("/lessons/caching");
});

test("Enter does not open a result that is only similar", async () => {
  const { address, answer } = submitEarly("strava", "similar");
  answer();
  await screen.findByText("Nothing matches “strava”. These are the nearest.");
  expect(address()).toBe("/search");
});

test("typing on takes that Enter back", async () => {
  const { address, type, answer } = submitEarly("queue");
  type("queues");
  type("queue");
  answer();
  await screen.findByText("The best matches for “queue”");
  expect(address()).toBe("/search");
});

/** Shows one result of each kind, with the kind as its heading. */
async function showResults(...kinds: string[]): Promise<void> {
  const groups = kinds.map((kind) => ({
    kind,
    results: [
      { isHeldBack: false, address: "/", page: kind, heading: kind, fit: "words", excerpt: [] },
    ],
  }));
  renderPage(SearchPage, { search: { find: () => Promise.resolve(groups) } } as never, "/search");
  fireEvent.change(screen.getByRole("searchbox"), { target: { value: "clock" } });
  await screen.findByText("The best matches for “clock”");
}

const shownResults = (): unknown[] => screen.getAllByRole("link").map((link) => link.textContent);

test("the pages for authors are shown on request", async () => {
  await showResults("lesson", "authoring");
  expect(shownResults()).toEqual(["lesson"]);
  fireEvent.click(screen.getByRole("button", { name: "Show all matches" }));
  expect(shownResults()).toEqual(["lesson", "authoring"]);
});

test("the pages for authors are shown at once if nothing else matches", async () => {
  await showResults("authoring");
  expect(shownResults()).toEqual(["authoring"]);
});
