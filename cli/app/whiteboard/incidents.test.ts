// @vitest-environment happy-dom
import { act, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { playIncident } from "../../../graders/designs/incidents/play-incident.ts";
import { policyOf, setPolicy } from "../../../graders/designs/sheet/edit/edit-policy.ts";
import { click, fill, pageOf, press } from "./fixtures/render-board.tsx";
import { renderEvidence, textsOf, trayTone } from "./fixtures/render-evidence.tsx";

vi.mock("../../../graders/designs/incidents/play-incident.ts", { spy: true });

const page = pageOf("shopping-cart", "answers", (it) => setPolicy(it, "retries=3, backoff=1s"));
const { title = "" } =
  page.system.design?.challenges?.find(({ covers }) =>
    covers.some(({ findings }) => findings.some((it) => it.startsWith("incident."))),
  ) ?? {};

test("a switch changes the policy and reruns the incident, and keeps the focus", () => {
  const now = renderEvidence(page, title);
  expect(trayTone()).toBe("bad");
  click(screen.getByLabelText("Load shedding"));
  expect(trayTone()).toBe("good");
  expect(document.activeElement).toBe(screen.getByLabelText("Load shedding"));
  expect(textsOf(".reference")).toHaveLength(3);

  fill(/^Load shedding:/, "soon");
  press("Enter");
  expect(textsOf(".remedies [role=alert]")[0]).toContain("soon");
  fill(/^Load shedding:/, "200ms");
  press("Enter");
  expect(policyOf(now().sheet.text)).toEqual({ retries: "3", backoff: "1s", shed: "200ms" });
});

test("the incident on show follows an edit, before the grade has played it", () => {
  const now = renderEvidence(page, title);
  act(() => now().sheet.edit((text) => setPolicy(text, "retries=3, backoff=1s, shed=200ms")));
  expect(now().run).toMatchObject({ awaitsIncidents: true, report: { reached: false } });
  expect(textsOf(".watch-incident")).toHaveLength(1);
  expect(trayTone()).toBe("good");
});

test("an edit plays no incident that is not on show", () => {
  const now = renderEvidence(page, "experiment");
  vi.mocked(playIncident).mockClear();
  act(() => now().sheet.edit((text) => setPolicy(text, "retries=0")));
  expect(playIncident).not.toHaveBeenCalled();
  click("Next test");
  expect(playIncident).toHaveBeenCalled();
});
