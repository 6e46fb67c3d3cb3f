import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../../graders/files/package-root.ts";
import { KataError } from "../../../../../graders/model/kata-error.ts";
import type { ScaleDeclaration } from "../../../../../graders/model/scale.ts";
import { loadSystem } from "../../../../../graders/designs/authoring/open/load-system.ts";
import { fullLoad } from "./full-load.ts";

const worksheet = "url-shortener";
const system = loadSystem(PACKAGE_ROOT, worksheet);

function loadOf(changes: Partial<ScaleDeclaration["methods"][string]>) {
  const methods = { resolve: { request: "redirect", act: "steady", ...changes } };
  return fullLoad(
    { worksheet, methods },
    system,
    (why) => new KataError("manifest-invalid", { slug: "links", file: "kata.json", why }),
  );
}

test("takes the rates from the worksheet", () => {
  // 100 M links in 30 days, 100 visits to each, and a peak of three times the average.
  expect(loadOf({ hotAct: "viral" })).toMatchObject({
    methods: [{ perSecond: 3_858, peakPerSecond: 11_570, hot: { perSecond: 100_000 } }],
    keptDays: 3_650,
  });
  expect(loadOf({ times: "1 - hotShare" }).methods[0]?.perSecond).toBe(3_086);
});

test("tells an author which name the worksheet lacks", () => {
  expect(() => loadOf({ request: "visit" })).toThrow("must be one of shorten, redirect");
  expect(() => loadOf({ times: "typo" })).toThrow(/not a valid manifest.*typo/);
  expect(() => loadOf({ request: "shorten", hotAct: "viral" })).toThrow("has no hot key");
});
