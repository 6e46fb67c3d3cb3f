/** Judges `worker-scheduler` by the rules in katas/concurrency/worker-scheduler/README.md. */
import fc from "fast-check";
import { call, close, defineSpec, equal, fail, stringify, within } from "kata/harness";
import type * as Stub from "../../../katas/concurrency/worker-scheduler/stub.ts";
import * as cases from "./inputs.ts";
import { cpuOf, lengthOf, linesOf, tickByTick } from "./model.ts";

const { inputs, machine, machines, range, task, taskLists } = cases;
const atOnce = fc.constant(0);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const total = ({ bursts }: Stub.Task): number => sum(bursts.map(lengthOf));
const copyOf = (tasks: readonly Stub.Task[]): Stub.Task[] =>
  tasks.map((each) => ({ ...each, bursts: each.bursts.map((burst) => ({ ...burst })) }));

defineSpec<typeof Stub>("worker-scheduler", (subject, check) => {
  // On copies, because changing an argument costs only polish.
  const simulate: typeof Stub.simulate = (tasks, on) => subject.simulate(copyOf(tasks), { ...on });
  const sequential: typeof Stub.sequential = (tasks) => subject.sequential(copyOf(tasks));

  /** Fails at the first line in which the reports differ, and quotes the lines before it. */
  const matchesModel = ({ tasks, machine: on }: cases.Input, startMs = 0): void => {
    const [actual, expected] = [
      linesOf(simulate(tasks, on)),
      linesOf(tickByTick(tasks, on, startMs)),
    ];
    for (const [i, line] of expected.entries()) {
      const after = i === 0 ? "" : `, after ${expected.slice(Math.max(0, i - 3), i).join("; ")}`;
      equal(actual[i], line, `line ${i + 1} of the report${after}`);
    }
  };

  check.property(
    "equals-tick-model",
    {
      claim: "the report matches a simulation that applies the rules one millisecond at a time",
      rule: [1, 2, 3, 4, 5, 6],
      points: 38,
      runs: 250,
      examples: cases.EDGE_CASES,
      once: cases.largeInputs,
    },
    inputs,
    (input) => matchesModel(input),
  );

  check.property(
    "legal-timeline",
    {
      claim: "no core or task is double-booked, and each task gets exactly its CPU time",
      rule: [1, 6],
      points: 16,
      runs: 100,
    },
    inputs,
    ({ tasks, machine: on }) => {
      const { segments, cpuBusy } = simulate(tasks, on);
      for (const [i, one] of segments.entries()) {
        const sharing = segments
          .slice(0, i)
          .filter((it) => it.core === one.core || it.task === one.task);
        const clash = sharing.find(({ from, to }) => to > one.from && from < one.to);
        if (clash !== undefined)
          fail(stringify(one), `apart from ${stringify(clash)}`, "at the same time");
      }
      for (const each of tasks) {
        const own = segments.filter((it) => it.task === each.id);
        equal(
          sum(own.map(({ from, to }) => to - from)),
          cpuOf(each),
          `ms that "${each.id}" spent on cores`,
        );
      }
      equal(cpuBusy, sum(tasks.map(cpuOf)), "cpuBusy");
    },
  );

  check.property(
    "bounds",
    {
      claim: "sequential adds up whole tasks, and the makespan lies between the ideal and that sum",
      rule: [1, 2, 7],
      points: 13,
      runs: 60,
    },
    fc.record({ tasks: taskLists(undefined, range(0, 40)), on: machines }),
    ({ tasks, on }) => {
      let endMs = 0;
      for (const each of tasks.toSorted((a, b) => a.arrive - b.arrive)) {
        endMs = Math.max(endMs, each.arrive) + total(each);
      }
      equal(sequential(tasks), endMs, "sequential(tasks)");
      const ideal = Math.max(Math.ceil(sum(tasks.map(cpuOf)) / on.cores), ...tasks.map(total));
      within(
        simulate(tasks, { ...on, switchMs: 0 }).makespan,
        ideal,
        endMs,
        "the makespan without switches",
      );
    },
  );

  check.property(
    "limits-of-models",
    {
      claim: "on one core, CPU time adds up and I/O overlaps; n cores run n tasks in parallel",
      rule: [1, 2, 4],
      points: 10,
      runs: 30,
    },
    fc
      .constantFrom<("cpu" | "io")[]>("cpu", "io")
      .chain((kind) => taskLists(fc.constant(kind), atOnce)),
    (tasks) => {
      const longest = Math.max(0, ...tasks.map(total));
      const [one, eight] = [1, 8].map((cores) => simulate(tasks, { cores, quantum: 2 }).makespan);
      equal(one, Math.max(longest, sum(tasks.map(cpuOf))), "the makespan on one core");
      equal(eight, longest, "the makespan on eight cores");
    },
  );

  check.vector(
    "laws",
    { claim: "amdahl and gustafson follow their formulas", rule: 8, points: 8 },
    [0.95, 0.37, 0, 1, 0.5, 1 / 3, 1e-6, 0.9999].flatMap((p) =>
      [8, 1, 7, 1e9, 1_025, 2 ** 32 + 1].map((n) => ({ p, n })),
    ),
    ({ p, n }) => {
      // Take a 100 ms job: Amdahl divides its parallel part by n, Gustafson multiplies it.
      close(subject.amdahl(p, n), 100 / (100 - 100 * p + (100 * p) / n), `amdahl(${p}, ${n})`);
      close(subject.gustafson(p, n), (100 - 100 * p + 100 * p * n) / 100, `gustafson(${p}, ${n})`);
    },
  );

  check.vector(
    "many-turns",
    { claim: "a report may have any number of segments", rule: 6, points: 2 },
    [{ tasks: ["A", "B"].map((id) => task({ id, bursts: [{ cpu: 65_000 }] })), on: machine({}) }],
    ({ tasks, on }) => {
      const { segments, makespan, switches } = simulate(tasks, on);
      equal(
        [segments.length, makespan, switches],
        [130_000, 130_000, 129_999],
        "[segments, makespan, switches]",
      );
    },
  );

  check.vector(
    "odd-ids",
    { claim: "an ID may be any string", rule: 9, points: 2, polish: true },
    cases.ODD_IDS,
    (input) => matchesModel(input),
  );

  check.property(
    "rude-caller",
    {
      claim:
        "a call changes neither its arguments nor an earlier report, and depends on no earlier call",
      rule: 9,
      points: 3,
      runs: 20,
      polish: true,
    },
    inputs,
    ({ tasks, machine: on }) => {
      const lent = copyOf(tasks);
      const report = subject.simulate(lent, on);
      const lines = linesOf(report);
      subject.sequential(lent);
      equal(lent, tasks, "the tasks after simulate and sequential");
      simulate([task({ id: "other" })], on);
      equal(linesOf(report), lines, "the report, read again after another simulation");
      equal(linesOf(simulate(tasks, on)), lines, "the report of the same call again");
    },
  );

  const badTasks = cases.badTaskLists();
  check.refuses(
    "refuses-bad-input",
    {
      claim: "bad tasks, machines and fractions are refused, and the tasks are left unchanged",
      rule: 9,
      points: 4,
      replaces: "input",
      polish: true,
    },
    {
      given: () => subject,
      unchanged: () => badTasks,
      RangeError: badTasks.flatMap((tasks) => [
        call("simulate", tasks, machine({})),
        call("sequential", tasks),
      ]),
    },
    {
      given: () => subject,
      RangeError: [
        ...cases.badMachines.map((bad) => call("simulate", [task({})], bad)),
        ...cases.badSpeedups.flatMap(([p, n]) => [call("amdahl", p, n), call("gustafson", p, n)]),
      ],
    },
  );

  // Last: a simulator that counts every millisecond from 0 does not finish this one.
  check.property(
    "late-arrivals",
    {
      claim: "the schedule is still right when tasks arrive weeks after time 0",
      rule: [2, 10],
      points: 4,
      runs: 30,
    },
    fc.constantFrom(2 ** 31 - 5, 2 ** 32 - 5, 1.7e12, 2 ** 52).chain((startMs) =>
      fc.record({
        startMs: fc.constant(startMs),
        tasks: taskLists(undefined, range(startMs, startMs + 8)),
        machine: machines,
      }),
    ),
    (input) => matchesModel(input, input.startMs),
  );
});
