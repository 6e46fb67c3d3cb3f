import { expect, test } from "vitest";
import { probePlan } from "../../fixtures/both-back-ends.ts";
import { findServers } from "../../fixtures/real-servers.ts";
import type { CheckResult } from "../plan.ts";
import { runServer } from "../run-server.ts";

test.for(["embedded", "on real servers"])(
  "a spec sees the served provider and the real clock, %s",
  async (where, { signal, skip }) => {
    const urls = where === "embedded" ? undefined : (findServers() ?? skip());
    let problems: CheckResult["problems"] = [];
    const startMs = Date.now();
    await runServer({ ...probePlan("checked", urls), checks: true }, signal, (event) => {
      if (event.kind === "checked") ({ problems } = event.result);
    });
    expect(problems.map(({ what }) => what)).toEqual(["loaded, by rule 1", "played, by rule 1"]);
    const timesMs = [startMs, ...problems.map(({ actual }) => Number(actual)), Date.now()];
    expect(timesMs).toEqual(timesMs.toSorted((a, b) => a - b));
  },
);
