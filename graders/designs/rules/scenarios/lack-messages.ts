import { inEveryFrontEnd, inNotation, type Message } from "../../text/message.ts";

/** What a step leaves unsaid, so that it cannot run. */
export type Lack =
  | "condition"
  | "values"
  | "row"
  | "check"
  | "test"
  | "value"
  | "wait"
  | "order"
  | "block"
  | "copy"
  | "key"
  | "key part"
  | "miss"
  | "further miss"
  | "rest"
  | "start"
  | "delay"
  | "machine";

export const EDIT_STEP = "Select the step to edit it.";
const FORM =
  "A write is `update <table> set <column> = <value> where <key> = :<input> and <condition>`.";

export const LACKS: Readonly<Record<Lack, (data: string) => Message>> = {
  condition: (data) => ({
    what: `State the condition. What must be true of a row of \`${data}\` for this write to happen?`,
    why: "kata runs your statements, and the name of a technique cannot run.",
    action: { ...inNotation(FORM), app: EDIT_STEP },
  }),
  values: (data) => ({
    what: `State the condition, and the values. What does this step store in \`${data}\`, in which row, and when?`,
    why: "kata runs your statements, and this one has no values to run with.",
    action: { ...inNotation(FORM), app: EDIT_STEP },
  }),
  row: (data) => ({
    what: `State the row. Which row of \`${data}\` does this step work on?`,
    action: { ...inNotation("Add `where <key> = :<input>`."), app: EDIT_STEP },
  }),
  check: (data) => ({
    what: `State the condition. Which row of \`${data}\` does this step read, and what does it check?`,
    why: "A check that is not written does not run. If the step checks nothing, delete it.",
    action: {
      ...inNotation("A check is `read <table> where <key> = :<input>, and stop if <condition>`."),
      app: EDIT_STEP,
    },
  }),
  test: () => ({
    what: "State the condition. This check is in plain English, which kata cannot run.",
    action: inEveryFrontEnd("Compare a value that was read, as in `stop if sold >= total`."),
  }),
  value: () => ({
    what: "State the value. kata cannot tell what a `?` in this statement stands for.",
    action: inEveryFrontEnd("Write a value or a name, such as `:userId`, in its place."),
  }),
  wait: (data) => ({
    what: `Wait for this step. Its result in \`${data}\` decides what the caller is told.`,
    why: "A server that does not wait never learns whether a row has changed.",
    action: { ...inNotation("Write its arrow as `->>`."), app: EDIT_STEP },
  }),
  order: () => ({
    what: "State the order. These steps run in parallel, but their order can change the outcome.",
    why: "One of them may still succeed after another has changed no row.",
    action: inEveryFrontEnd("Move them out of the `par` block, so that one follows the other."),
  }),
  block: () => ({
    what: "State what makes the steps of this block atomic.",
    action: inEveryFrontEnd(
      "Label it `transaction` for an SQL database, or `atomic script` for Redis.",
    ),
  }),
  "key part": (column) => ({
    what: `State the value of \`${column}\`. It is part of the new row's primary key.`,
    action: { ...inNotation("Set it to an input, or to a name such as `:rowId`."), app: EDIT_STEP },
  }),
  "further miss": (data) => ({
    what: `This step changes no row in \`${data}\`, after money has moved. Does the request go on?`,
    why: "By default, a write that changes no row stops its request, and rolls it back.",
    action: {
      ...inNotation("End the step with `, and go on`, or correct its condition."),
      app: EDIT_STEP,
    },
  }),
  miss: (data) => ({
    what: `This step finds no row in \`${data}\`. Does the request go on?`,
    why: "By default, a write that changes no row stops its request, and rolls it back.",
    action: {
      ...inNotation("End the step with `, and go on`, or give the table a `start:` line."),
      app: EDIT_STEP,
    },
  }),
  rest: (step) => ({
    what: `What follows this step? The job ends without a \`${step}\`.`,
    why: "kata runs only the steps that are drawn in a job, and the test counts what they send.",
    action: inEveryFrontEnd("Repeat the steps that it triggers in this job."),
  }),
  start: (data) => ({
    what: `State the starting row of \`${data}\`. This step looks for its highest value, but the table is empty.`,
    why: "A table that a request inserts into starts empty, unless you say otherwise.",
    action: inEveryFrontEnd(
      `Add the line \`start: ${data}(<column> = <value>)\` to the worksheet.`,
    ),
  }),
  delay: () => ({
    what: "State the delay. How long does this request wait for an answer before these steps run?",
    action: inEveryFrontEnd(
      "Label the block with a time, such as `after 15s`, or move the steps into a job with a timer.",
    ),
  }),
  machine: (data) => ({
    what: `Each machine has its own \`${data}\` in memory. Which machine gets a call?`,
    why: "Two calls see each other's writes only if they reach the same machine.",
    action: inEveryFrontEnd(
      "Route the calls by a key, as in `routed by userId`, or keep the data in a shared store.",
    ),
  }),
  key: () => ({
    what: "State the key. Which value does the provider get as this call's idempotency key?",
    why: "In one order, the provider is called twice. It acts twice unless both calls have the same key.",
    action: {
      ...inNotation("End the step with `with idempotency key :paymentId`."),
      app: EDIT_STEP,
    },
  }),
  copy: (data) => ({
    what: `This step checks a copy of \`${data}\` that no step writes to.`,
    why: "A run has no replication, so that copy would never change.",
    action: inEveryFrontEnd("Read it from the box that takes the writes."),
  }),
};
