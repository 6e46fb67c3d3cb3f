import { expect, test } from "vitest";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { findSystems } from "../../../graders/designs/problem/find-systems.ts";
import { readWalkThroughFile } from "../../../graders/designs/problem/read-definition-file.ts";
import { layoutOf } from "../../../graders/designs/walk-through/layout.ts";
import { outlineOf } from "../../../graders/designs/walk-through/outline.ts";
import { readScript } from "../../../graders/designs/walk-through/read-script.ts";
import { DIRECTIVES } from "../../../graders/designs/walk-through/script.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { taughtSystem } from "../../../graders/study/plan/design-plan/design-syllabus.ts";

const MAIN_SYSTEMS = ["url-shortener", "twitter", "uber", "whatsapp", "netflix"];
/** The only remark that our design problems may have. */
const NOT_A_LEVEL =
  /^.*[/\\]([\w-]+)[/\\]walk-through\.md:(\d+): This stage cannot be fixed on the board.*\n(?: .*\n)*/gm;

// This is the full verification of our design problems. The timeout is only there to end a hang.
test("at least 30 systems have no findings, 12 wrong worksheets each, and 138 levels in all", async () => {
  const { stdout, ...rest } = await runCli(awkwardFolder(), ["worksheet", "verify"]);
  expect(stdout.replace(NOT_A_LEVEL, "")).toMatch(
    /^(✓ \S+ +\d+ estimates, (1[2-9]|[2-9]\d) wrong .*\n){30,}$/,
  );
  expect(rest).toEqual({ code: 0, stderr: "" });

  const stages = [...findSystems(PACKAGE_ROOT).values()].flatMap((file) =>
    outlineOf(readWalkThroughFile(file) ?? ""),
  );
  const others = [...stdout.matchAll(NOT_A_LEVEL)].map(([, slug]) => slug!);
  expect(stages.length - others.length).toBe(138);
  const places = [...stdout.matchAll(NOT_A_LEVEL)].map(([, slug, line]) => `${slug}:${line}`);
  for (const [slug, file] of findSystems(PACKAGE_ROOT)) {
    const script = readScript(readWalkThroughFile(file) ?? "", DIRECTIVES, () => {});
    const isLevel = layoutOf(script).stages.map(({ line }) => !places.includes(`${slug}:${line}`));
    expect(taughtSystem(slug)!.stages.map(Boolean), `${slug} in designs.json`).toEqual(isLevel);
  }
  expect(others.filter((slug) => MAIN_SYSTEMS.includes(slug)).length).toBeLessThanOrEqual(3);
}, 1_800_000);
