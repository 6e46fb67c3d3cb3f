import { inEveryFrontEnd, inNotation, type Message } from "../../text/message.ts";
import { defineMessage } from "../rule.ts";
import { EDIT_STEP, type Lack, LACKS } from "./lack-messages.ts";
import { nameText, theRequest } from "../../text/phrases.ts";

/** What a design must state before its scenarios can run, or before their result is certain. */
export const OPEN_POINT_MESSAGES = {
  "state-the-condition": defineMessage({
    word: (p: { lacks: Lack; data?: string }): Message => LACKS[p.lacks](p.data ?? ""),
    examples: [
      { lacks: "condition", data: "seats" },
      { lacks: "values", data: "seats" },
      { lacks: "row", data: "seats" },
      { lacks: "check", data: "seats" },
      { lacks: "test" },
      { lacks: "value" },
      { lacks: "wait", data: "seats" },
      { lacks: "order" },
      { lacks: "block" },
      { lacks: "copy", data: "seats" },
      { lacks: "key" },
      { lacks: "key part", data: "bidID" },
      { lacks: "miss", data: "runs" },
      { lacks: "further miss", data: "payments" },
      { lacks: "rest", data: "push" },
      { lacks: "start", data: "versions" },
      { lacks: "delay" },
      { lacks: "machine", data: "counters" },
    ],
  }),
  "ask-start-value": defineMessage({
    word: (p: { table: string; column: string; state: string; challenge?: string }): Message => ({
      what: `${p.state} What is \`${p.column}\` in such a row of \`${p.table}\`?`,
      action: inNotation(
        `Write it below the table of boxes, as \`start${p.challenge ? ` ${p.challenge}` : ""}: ${p.table}(${p.column} = <value>)\`.`,
      ),
    }),
    examples: [{ table: "seats", column: "status", state: "The seats are free." }],
  }),
  "ask-name": defineMessage({
    word: (p: { name: string; request?: string; inputs: readonly string[] }): Message => ({
      what: /^[:$]/.test(p.name)
        ? `What is \`${p.name}\`?`
        : `Which value does this statement use for \`${p.name}\`?`,
      why:
        p.request === undefined
          ? "A job knows only the values that it has read."
          : `${nameText(p.request)} is given ${p.inputs.map((it) => `\`:${it}\``).join(", ")}.`,
      action: inNotation(
        `Use a name that is known, or write \`let ${p.name} = <value>\` below the table of boxes.`,
      ),
    }),
    examples: [
      { name: ":fan", request: "reserve", inputs: ["seatId", "userId"] },
      { name: "seats.id", inputs: [] },
    ],
  }),
  "ask-provider-action": defineMessage({
    word: (p: { box: string; call: number }): Message => ({
      what: `What does ${p.call === 1 ? "the first call" : `call ${p.call}`} ask ${p.box} to do?`,
      why: "The test looks at whose money is taken.",
      action: inNotation(
        "Start the step with `authorize`, `capture`, `charge`, `void` or `refund`.",
      ),
    }),
    examples: [
      { box: "Stripe", call: 1 },
      { box: "Stripe", call: 2 },
    ],
  }),
  "ask-branch": defineMessage({
    word: (p: { label: string }): Message => ({
      what: `State the condition. When does the branch "${p.label}" run?`,
      why: "kata cannot run a label in plain English.",
      action: inNotation(
        "Label it `no row changed`, `row changed`, or with a comparison such as `status = 'free'`.",
      ),
    }),
    examples: [{ label: "the seat is taken" }],
  }),
  "ask-outcome": defineMessage({
    word: (): Message => ({
      what: "The request can take another path here, and nothing says whether it then succeeds.",
      action: inEveryFrontEnd(
        "End that branch with a reply that has one status code, such as 409, or with the note `stop` or `go on`.",
      ),
    }),
  }),
  "result-not-used": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `State the condition. What does ${p.box} check in the result of this step?`,
      why: "A check that is not written does not run. If the step checks nothing, delete it.",
      action: {
        ...inNotation(
          "End the step with `, and stop if <condition>`, such as `no row` or `result != :userId`.",
        ),
        app: EDIT_STEP,
      },
    }),
    examples: [{ box: "API" }],
  }),
  "input-never-stored": defineMessage({
    word: (p: { name: string; request: string }): Message => ({
      what: `This step looks for \`:${p.name}\`, but ${nameText(p.request)} never stores it.`,
      action: inEveryFrontEnd(
        `Store \`:${p.name}\` in ${nameText(p.request)}, or return the new row's ID with \`RETURNING id AS ${p.name}\`.`,
      ),
    }),
    examples: [{ name: "holdId", request: "reserve" }],
  }),
  "input-not-used": defineMessage({
    word: (p: { name: string; is: string }): Message => ({
      what: `No step uses \`:${p.name}\`, which is ${p.is}.`,
      why: "The test chooses that value, so it cannot run with a number of your own.",
      action: inEveryFrontEnd(`Write \`:${p.name}\` in the place of your number.`),
    }),
    examples: [{ name: "limit", is: "the number of requests that a caller may make" }],
  }),
  "table-not-in-model": defineMessage({
    word: (p: { table: string }): Message => ({
      what: `Your data model has no table \`${p.table}\`, so kata does not know its key.`,
      action: inEveryFrontEnd(
        "Add that table with its columns, or write the step as a Redis command.",
      ),
    }),
    examples: [{ table: "holds" }],
  }),
  "column-not-in-table": defineMessage({
    word: (p: { table: string; column: string }): Message => ({
      what: `\`${p.table}\` has no column \`${p.column}\`.`,
      action: inEveryFrontEnd(
        "Add it to the table, or correct the name. A text needs single quotes.",
      ),
    }),
    examples: [{ table: "seats", column: "heldUntil" }],
  }),
  "setup-line-unreadable": defineMessage({
    word: (): Message => ({
      what: "kata cannot read this line.",
      action: inEveryFrontEnd(
        "A name is `let :fan = :userId`, and a starting row is `start: seats(status = 'free')`.",
      ),
    }),
  }),
  "cannot-run": defineMessage({
    word: (p: { code: string }): Message => ({
      what: `kata cannot run \`${p.code}\` as this store would.`,
      why: "It runs only what it can match with the real product.",
      action: inEveryFrontEnd(
        "Write the step without it, or name another product as the box's kind.",
      ),
    }),
    examples: [{ code: "GROUP BY" }],
  }),
  "cannot-run-script": defineMessage({
    word: (p: { code: string }): Message => ({
      what: `kata cannot run \`${p.code}\` in this script.`,
      action: inEveryFrontEnd(
        "Write the script's commands and checks as steps, in a `critical atomic script` block.",
      ),
    }),
    examples: [{ code: "cjson.decode" }],
  }),
  "script-outside-one-cache": defineMessage({
    word: (): Message => ({
      what: "A script is atomic only inside one store such as Redis.",
      action: inEveryFrontEnd(
        "Move the other steps out of this block. For an SQL database, use a transaction.",
      ),
    }),
  }),
  "check-inside-multi": defineMessage({
    word: (): Message => ({
      what: "`MULTI` only queues its commands, so nothing can check their replies before `EXEC`.",
      action: inEveryFrontEnd(
        "Move this check above `MULTI` or below `EXEC`, or use a `critical atomic script` block.",
      ),
    }),
  }),
  "name-has-several-values": defineMessage({
    word: (p: { name: string }): Message => ({
      what: `\`:${p.name}\` has several values here, but this step takes one.`,
      action: inEveryFrontEnd(
        `Write \`IN (:${p.name})\`, or repeat the step in a \`loop each …\` block.`,
      ),
    }),
    examples: [{ name: "seatIds" }],
  }),
  "branch-fits-some-rows": defineMessage({
    word: (): Message => ({
      what: "This branch's condition is true for only some of the rows that were read.",
      action: inEveryFrontEnd(
        "Write it as `stop if <condition>`, which stops if any row meets it.",
      ),
    }),
  }),
  "job-not-run": defineMessage({
    word: (p: { box: string; callsProvider: boolean }): Message => ({
      what: `The outcome may depend on this write by ${p.box}, but kata cannot run a job ${p.callsProvider ? "that calls a provider" : "without a timer"}.`,
      action: inEveryFrontEnd(
        "Move the write into its request, or into a job of its own in a `loop every …` block.",
      ),
    }),
    examples: [
      { box: "Reconciler", callsProvider: true },
      { box: "Sweeper", callsProvider: false },
    ],
  }),
  "refund-not-run": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `A caller can be charged and then turned away. ${p.box} may pay that money back, but kata cannot run a job that calls a provider.`,
      action: inEveryFrontEnd(
        "Say what the request itself does: `refund` in an `opt no row changed` block, or `authorize` first and `capture` last.",
      ),
    }),
    examples: [{ box: "Reconciler" }],
  }),
  "refund-not-reached": defineMessage({
    word: (p: { table: string }): Message => ({
      what: `If the write to \`${p.table}\` changes no row, the request stops before your refund.`,
      why: "`no row changed` tests only the last write above it, even after a `+`.",
      action: inEveryFrontEnd(
        "Give this write its own step, directly above the refund's block. End that block with a reply such as 409.",
      ),
    }),
    examples: [{ table: "seats" }],
  }),
  "push-to-other-box": defineMessage({
    word: (p: { box: string; request: string; caller: string }): Message => ({
      what: `This push goes to ${p.box}, but ${theRequest(p.request)} starts at ${p.caller}.`,
      why: "The test counts only a push to the box that answers it.",
      action: inEveryFrontEnd(`Start ${nameText(p.request)} at ${p.box}, or push to ${p.caller}.`),
    }),
    examples: [{ box: "Driver", request: "accept", caller: "Phone" }],
  }),
  "push-not-triggered": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `No step of this job reaches ${p.box}, so nothing triggers this push.`,
      action: inEveryFrontEnd(`Add a step that calls ${p.box} above it.`),
    }),
    examples: [{ box: "Gateway" }],
  }),
  "calls-wait-forever": defineMessage({
    word: (): Message => ({
      what: "In one order, each call waits for a lock that the other holds, and no single store can see that.",
      action: inEveryFrontEnd("Take the locks in the same order in every request."),
    }),
  }),
  "too-many-interleavings": defineMessage({
    word: (p: { story: string }): Message => ({
      what: `${p.story} Your steps have more orders for this than kata can try.`,
      why: "None that it tried fails, but that is no pass.",
      action: inEveryFrontEnd("Use fewer statements on the contested rows, or fewer retries."),
    }),
    examples: [{ story: "Ana and Ben ask for seat 14C, one second apart." }],
  }),
};
