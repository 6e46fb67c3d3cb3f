import { expect, test } from "vitest";
import { withTest } from "../../designs/syntax/writer/written-tests.ts";
import * as build from "../index.ts";
import { TicketPicks } from "./fixtures/ticket-picks.ts";

const ROW = "eventID = :eventId and seatID = :seatId";
const HOLD = "set status = 'held', holderID = :userId, heldUntil = now() + :holdTime";

const start = () =>
  new TicketPicks({ DB: "sql", Redis: "cache" })
    .table("DB", "seats", "eventID pk, seatID pk, status, holderID, heldUntil")
    .table("Redis", "holds")
    .open("reserve");

const hold = () =>
  start()
    .step("write", "seats", "DB")
    .row()
    .pick("set", "status = held", "holderID = :userId", "heldUntil = now() + :holdTime")
    .pick("where", "status = free", "or status = 'held'", "and heldUntil < now()");

const lockedRead = () =>
  start().step("read", "seats", "DB").row().pick("check", "status = sold").clause("guard", "lock");

test("picks write a conditional hold, and each comparison can be removed", () => {
  const picks = hold();
  expect(picks.place.at.text).toBe(
    `update seats ${HOLD} where ${ROW} and (status = 'free' or (status = 'held' and heldUntil < now()))`,
  );
  const { where } = picks.own;
  const held = build.comparisonsIn(where)[3]!;
  picks.do((it) => build.setValues(it, "where", withTest(where, held, undefined)));
  expect(picks.place.at.text).toBe(
    `update seats ${HOLD} where ${ROW} and (status = 'free' or heldUntil < now())`,
  );
});

test("another verb keeps the values that are no constants", () => {
  const picks = hold().do((it) => build.setOperation(it, { verb: "delete", data: "seats" }));
  expect(picks.place.at.text).toBe(
    `delete seats where ${ROW} and (status = 'free' or (status = 'held' and heldUntil < now()))`,
  );
});

test("a comparison replaces the phrase that only named it", () => {
  const picks = start().step("update", "seats", "DB").clause("guard", "version").row();
  expect(picks.place.at.text).toContain("version is unchanged");
  expect(picks.pick("where", "status = free").place.at.text).toBe(
    `update seats where ${ROW} and status = 'free'`,
  );
});

test("a read keeps its lock and its check through further picks, and offers its columns to later steps", () => {
  const picks = lockedRead().pick("where", "holderID != null");
  expect(picks.place.at.text).toBe(
    `read seats where ${ROW} and holderID is not null, with a lock, and stop if status = 'sold'`,
  );
  picks.step("update", "seats", "DB").row().pick("set", "status = 'sold'", "holderID = :holderID");
  const { parts, ignored } = picks.do(build.joinPrevious).place.at.reading;
  expect([parts.map((it) => it.check), ignored]).toEqual([
    ["and stop if status = 'sold'", undefined],
    [],
  ]);
  picks.do((it) => build.setCheck(it, "stop if", []));
  expect(picks.place.at.text).toBe(
    `read seats where ${ROW} and holderID is not null, with a lock + update seats set status = 'sold', holderID = :holderID where ${ROW}`,
  );
});

test("Redis commands share their key, and join as one script", () => {
  const picks = start().step("write", "holds", "Redis").clause("timeout", "1s").command("SET", "1");
  const set = { ...build.readSet(picks.own.command!)!, condition: "NX", ttlSeconds: "{holdTime}" };
  const key = build.toggledKey(set.key, "{eventId}");
  picks.do((it) => build.setCommand(it, build.printSet({ ...set, key })));
  picks.step("read", "holds", "Redis").command("GET").pick("check", "result = :userId");
  for (const command of ["INCR", "DEL"]) {
    const { text, diagram, at } = picks.step("write", "holds", "Redis").command(command).place;
    picks.text = build.joinScript(text, diagram, at);
  }
  expect(picks.text).toContain(`
  API->>Redis: SET holds:{seatId} 1 NX EX {holdTime}, with a timeout of 1s
  critical atomic script
    API->>Redis: GET holds:{seatId}, and stop unless result = :userId
    API->>Redis: INCR holds:{seatId}
    API->>Redis: DEL holds:{seatId}
  end
`);
  expect(build.splitScript(picks.text, picks.place.at)).not.toContain("critical");
});

test("a typed command keeps the name of its reply", () => {
  const picks = start().step("write", "holds", "Redis");
  picks.do((it) => build.applyLine("n = INCR holds:{userId}, and stop if n > 4", it));
  picks.do((it) => build.setCommand(it, picks.own.command!.with(1, "holds:{seatId}")));
  expect(picks.place.at.text).toBe("n = INCR holds:{seatId}, and stop if n > 4");
});

test("a provider's action stays through other picks", () => {
  const picks = start().provider("charge").clause("timeout", "2s");
  picks.do((it) => build.setProviderAction(it, "authorize"));
  expect(picks.place.at.text).toBe("authorize with a timeout of 2s");
  expect(picks.do((it) => build.applyLine("capture", it)).place.at.text).toBe("capture");
});

test("a check in a note moves, is wrapped and is deleted with its step", () => {
  const note = "Note over API: stop if status = 'sold'";
  const picks = start().step("read", "seats", "DB");
  picks.text = picks.text.replace("API->>DB: read seats", `$&\n  ${note}`);
  const lines = (text: string) => /API: call.*\n([^`]*)/.exec(text)![1]!.trim().split(/\n */);
  const [read, write] = ["API->>DB: read seats", "API->>DB: update seats"];
  const { text, diagram } = picks.step("update", "seats", "DB").place;
  expect(lines(text)).toEqual([read, note, write]);
  picks.text = build.swapSteps(text, diagram, 1);
  expect(lines(picks.text)).toEqual([write, read, note]);
  picks.clause("branch", "failure");
  expect(lines(picks.text)).toEqual([write, "opt failure", read, note, "end"]);
  expect(lines(build.removeTraced(picks.text, picks.place.diagram, picks.place.at))).toEqual([
    write,
  ]);
});

test("each way to handle two writes at once has its own caption", () => {
  const { place, own } = start().step("write", "seats", "DB");
  const guard = build.clausesFor(own.part).find(({ attribute }) => attribute === "guard")!;
  const offered = build.optionsOf(guard, own.part, place).filter((it) => !it.needsStatement);
  const captions = offered.map(({ meaning }) => meaning);
  expect(captions.length).toBeGreaterThan(3);
  expect(captions).toEqual([...new Set(captions)]);
});
