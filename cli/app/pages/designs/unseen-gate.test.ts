// @vitest-environment happy-dom
import { fireEvent, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { testWorkspace } from "../../../dev/e2e/test-workspace.ts";
import { renderPage } from "../fixtures/render-page.tsx";
import { Routes } from "./routes.tsx";

/** A workspace with a plan. Its answers omit the walk-through, which would take a second to compute. */
async function plannedWorkspace() {
  const real = testWorkspace();
  await real.plan.setInterview({ when: 14 });
  const [slug, day] = Object.entries(await real.plan.unseenSystems())[0]!;
  const recordAnswerSeen = vi.fn<typeof real.progress.recordAnswerSeen>(
    real.progress.recordAnswerSeen,
  );
  const workspace = {
    ...real,
    designs: { ...real.designs, walkThrough: async () => null },
    progress: { ...real.progress, recordAnswerSeen },
  };
  return { workspace, slug, day, recordAnswerSeen };
}

test("every address of an answer that the plan keeps unseen asks first", async () => {
  const { workspace, slug, day, recordAnswerSeen } = await plannedWorkspace();
  const { steps } = (await workspace.plan.today()).plan!;
  expect(steps.find((it) => it.slug === slug)).toMatchObject({ kind: "round", day });
  for (const part of ["/2", "/end/mine", ""]) {
    renderPage(Routes, workspace, `/designs/${slug}/answer${part}`);
    await screen.findByText(new RegExp(`for a mock interview on day ${day}\\.`));
  }
  expect(recordAnswerSeen).not.toHaveBeenCalled();

  fireEvent.click(screen.getByText("Show our answer anyway"));
  await expect.poll(() => workspace.plan.unseenSystems()).not.toHaveProperty(slug);
});

test("a page of an answer that does not exist counts as no look at it", async () => {
  const { workspace, recordAnswerSeen } = await plannedWorkspace();
  for (const part of ["nonsense", "99", "99/mine"]) {
    renderPage(Routes, workspace, `/designs/url-shortener/answer/${part}`);
    expect((await screen.findByRole("heading", { level: 1 })).textContent).toMatch(
      "There is no such page",
    );
  }
  expect(recordAnswerSeen).not.toHaveBeenCalled();
});
