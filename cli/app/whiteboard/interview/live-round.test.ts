import { expect, onTestFinished, test } from "vitest";
import { SHORTENER, unsizedShortenerSheet } from "../../../../graders/fixtures/round-sheets.ts";
import { newSession } from "../../../../graders/fixtures/typed-session.ts";
import type { Command } from "../../../../graders/rounds/index.ts";
import { LiveRound } from "./live-round.ts";

test("each question about a store's size replaces the one before", async () => {
  let sheet = unsizedShortenerSheet();
  const live = new LiveRound(SHORTENER, newSession({ level: "mid" }, SHORTENER).events, () => {});
  let onChange = (): void => {};
  live.setSheet(sheet);
  void live.run(
    { onChange: () => onChange(), edit: (change) => (sheet = change(sheet)) },
    new AbortController().signal,
  );
  onTestFinished(() => live.stop());
  const send = async (command: Command): Promise<string[]> => {
    await new Promise<void>((resolve) => {
      onChange = resolve;
      live.send(command);
    });
    return live.line.map(({ text }) => text).filter((text) => text.includes("?"));
  };
  for (let turn = 0; turn < 30 && live.floor.awaited.kind !== "size"; turn++)
    await send({ kind: live.session.open === undefined ? "ready" : "pass" });

  const replicas = ["How many replicas of each shard does MySQL keep?"];
  expect(await send({ kind: "field", text: "4" })).toEqual(replicas);
  expect(await send({ kind: "note", text: "Let me think." })).toEqual(replicas);
  expect(await send({ kind: "field", text: "3" })).toEqual([
    expect.stringContaining("partition key"),
  ]);
});
