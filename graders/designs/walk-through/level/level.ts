import type { Calculation } from "../../calculate/calculation.ts";
import type { ReportedFinding } from "../../review/advice/findings.ts";
import type { OpenItem } from "../../review/agenda/open-items.ts";
import type { JudgedSheet } from "../judge-sheet.ts";
import type { Duty, Shape } from "./shape.ts";

/** A stage that the learner fixes on the board. It is plain data. */
export interface Level {
  /** The starting worksheet, without kata's sizes and without what would give a later fix away. */
  readonly sheet: string;
  /** That worksheet with our fix. */
  readonly solvedSheet: string;
  /** The outcome that the stage is about. */
  readonly goal: string;
  /** From the vaguest to the clearest. */
  readonly hints: readonly string[];
  readonly ourDollarsPerMonth: number;
  /** Only a stage about load or the bill has a budget. */
  readonly maxDollarsPerMonth: number | undefined;
  readonly withheld: Withheld;
  readonly criteria: Criteria;
}

/** The parts of our answer that the worksheet leaves out, and that the judge takes as given. */
export interface Withheld {
  readonly api: string;
  /** The columns and indexes of each table, as written. */
  readonly tables: readonly { name: string; shown: string[]; hidden: string[] }[];
  /** The steps that are shown without some of their attributes. */
  readonly steps: readonly {
    shown: string;
    written: string;
    /** The step's diagram, if it hides the logic that the level teaches. Once that diagram is edited, kata asks instead. */
    diagram?: readonly string[] | undefined;
  }[];
}

/** What the judge has learned from the stage and its listed fixes. Faults are named by their keys. */
export interface Criteria {
  /** The checks that the stage fails, and their challenges. Empty in a stage about the bill. */
  readonly checks: readonly string[];
  readonly challenges: readonly string[];
  readonly problems: readonly string[];
  /** The faults of the wrong fixes and of earlier stages. */
  readonly traps: readonly string[];
  /** The other faults and doubts of the start and of the working fixes. */
  readonly tolerated: readonly string[];
  readonly laterRules: readonly string[];
  /** The attributes of each wrong fix that only a script or the author refutes. */
  readonly refuted: readonly { readonly attributes: readonly string[]; readonly why: string }[];
  /** The requests and effects that the start and all working fixes share. */
  readonly duties: readonly Duty[];
  /** The data that our fix adds. A design that reads such data must also write it. */
  readonly newData: readonly string[];
  /** The requests that a fix must change although no rule says so, each with the author's reason. */
  readonly mustChange: readonly { readonly request: string; readonly why: string }[];
  readonly start: Shape;
  /** The working fixes that only remove or resize. No other such edit solves the level. */
  readonly reductions: readonly Shape[];
  readonly playsIncidents: boolean;
}

export interface LevelGoal {
  readonly id: "problem" | "intact" | "cost";
  readonly text: string;
  readonly isMet: boolean;
  /** Why the goal is not met, or what a solved level has let pass. The cost goal always states the current cost. */
  readonly detail?: string | undefined;
}

export interface LevelVerdict {
  readonly isSolved: boolean;
  readonly goals: readonly LevelGoal[];
  /** The stage's problem, and what the learner's edit broke or left unclear. */
  readonly findings: readonly ReportedFinding[];
  readonly items: readonly OpenItem[];
  readonly dollarsPerMonth: number;
  readonly ourDollarsPerMonth: number;
  /** What the findings rest on, for loads and replays. */
  readonly calculation: Calculation;
  /** The worksheet with its withheld parts, and the verdict on all of it. */
  readonly whole: Pick<JudgedSheet, "worksheet" | "verdict">;
}
