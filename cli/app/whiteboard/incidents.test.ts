// @vitest-environment happy-dom
import { fireEvent, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { playIncident } from "../../../graders/designs/incidents/play-incident.ts";
import { setPolicy } from "../../../graders/designs/sheet/edit/edit-policy.ts";
import { withIncident } from "../../../graders/fixtures/with-incident.ts";
import { box, click, fill, pageOf, press, renderPage } from "./fixtures/render-board.tsx";

vi.mock("../../../graders/designs/incidents/play-incident.ts", { spy: true });

const STALL = { event: "stall", recoversWithin: "minute", mayLose: 0.5, isVital: true } as const;
const { system, answerText } = withIncident("shopping-cart", STALL);

function renderCart(policy: string): () => string {
  const markdown = setPolicy(answerText, policy);
  return renderPage({ ...pageOf("shopping-cart", "candidate"), system, markdown });
}

function playsIn(action: () => void): number {
  vi.mocked(playIncident).mockClear();
  action();
  return vi.mocked(playIncident).mock.calls.length;
}

const saysPass = (): boolean => document.body.textContent.includes("Defend it");

test("an edit plays no incident, and the board claims no pass until they are played", () => {
  expect(playsIn(() => renderCart("retries=0"))).toBe(0);
  expect(playsIn(() => click("Review"))).toBeGreaterThan(0);
  expect(saysPass()).toBe(true);

  expect(playsIn(() => fireEvent.keyDown(box("Gateway"), { key: "ArrowRight" }))).toBe(0);
  expect(saysPass()).toBe(false);
  expect(playsIn(() => press("z", { ctrlKey: true }))).toBe(0);
  expect(playsIn(() => click("Play the incidents"))).toBeGreaterThan(0);
  expect(saysPass()).toBe(true);
});

test("the policy is asked for, the last answer plays the incidents, and another policy fixes the failure", () => {
  const text = renderCart("");
  click("Review", "Show the options");
  click(screen.getByLabelText("Clients retry at once"));
  fireEvent.submit(screen.getByLabelText("Clients retry at once"));
  expect(text()).toContain("\npolicy: retries=3\n");
  expect(document.querySelectorAll(".review-failure")).toHaveLength(1);
  expect(saysPass()).toBe(false);

  click("Fix it");
  expect(screen.getByLabelText("Retry budget")).toBeDefined();
  click("Close", "Answers");
  const submit = () => fireEvent.submit(screen.getByLabelText("Policy"));
  fill("Policy", "retries=3, budget=some");
  submit();
  expect(document.body.textContent).toContain('budget cannot be "some"');
  expect(text()).toContain("\npolicy: retries=3\n");
  fill("Policy", "retries=3, budget=10%");
  submit();
  expect(text()).toContain("\npolicy: retries=3, budget=10%\n");
  expect(saysPass()).toBe(true);
  expect(document.querySelectorAll(".review-fixed li")).toHaveLength(1);
});

test("the remedies of a policy combine", () => {
  const text = renderCart("");
  click("Review", "Show the options");
  for (const label of [/within a second/, /one retry for ten/, /refuse new calls/])
    click(screen.getByLabelText(label));
  fireEvent.submit(screen.getByLabelText(/within a second/));
  expect(text()).toContain("\npolicy: retries=3, backoff=1s, budget=10%, shed=250ms\n");
});

test("an edit during an experiment plays no incident", () => {
  const text = renderCart("retries=0");
  click("Review", "Try to break it");
  const before = text();
  expect(playsIn(() => fireEvent.keyDown(box("Gateway"), { key: "ArrowRight" }))).toBe(0);
  expect(text()).not.toBe(before);
});
