import type { Language } from "../../../graders/model/index.ts";
import type { Level } from "../../../graders/rounds/index.ts";

export interface Question<Value> {
  readonly text: string;
  readonly options: readonly {
    readonly value: Value;
    readonly label: string;
    readonly hint: string;
  }[];
}

/** The default answers to the questions that kata asks before it makes a plan. */
export const FIRST_ANSWERS = {
  isBeginner: true,
  when: 14,
  level: "mid",
  minutes: 90,
  hasCodingRound: false,
} as const;

/** The level that is selected until the user picks one. */
export function suggestedLevel(isBeginner: boolean): Level {
  return isBeginner ? FIRST_ANSWERS.level : "senior";
}

export const EXPERIENCE_QUESTION: Question<boolean> = {
  text: "Have you done system design before?",
  options: [
    { value: true, label: "Not yet", hint: "Learn first, then design" },
    { value: false, label: "I have", hint: "Design first, then compare" },
  ],
};

/** The values are days from today. */
export const WHEN_QUESTION: Question<number | null> = {
  text: "When is your interview?",
  options: [
    { value: 7, label: "In 1 week", hint: "The essentials" },
    { value: 14, label: "In 2 weeks", hint: "What interviews ask most" },
    { value: 35, label: "In 5 weeks", hint: "Time for rarer problems" },
    { value: null, label: "No date yet", hint: "A plan of 35 days" },
  ],
};

export const LEVEL_QUESTION: Question<Level> = {
  text: "Which seniority is it for?",
  options: [
    { value: "mid", label: "Mid", hint: "A design that works" },
    { value: "senior", label: "Senior", hint: "You lead the deep dives" },
    { value: "staff", label: "Staff", hint: "Harder problems, sooner" },
  ],
};

export const PROBLEMS_QUESTION = "Do you know which problems the company asks?";

export const MINUTES_QUESTION: Question<number> = {
  text: "How much time do you have each day?",
  options: [
    { value: 45, label: "45 minutes", hint: "Two or three days each" },
    { value: 60, label: "1 hour", hint: "And more reading" },
    { value: 90, label: "90 minutes", hint: "Up to a problem a day" },
    { value: 120, label: "2 hours", hint: "And more reading or code" },
    { value: 180, label: "3 hours", hint: "Up to two problems a day" },
  ],
};

export const CODING_QUESTION: Question<boolean> = {
  text: "Is there also a coding interview on components, such as a cache or a rate limiter?",
  options: [
    { value: false, label: "No", hint: "Coding exercises are optional" },
    { value: true, label: "Yes", hint: "Make time for coding exercises" },
  ],
};

/** Asked only if the user has a coding interview. */
export const LANGUAGE_QUESTION: Question<Language> = {
  text: "Which language will you code in?",
  options: [
    { value: "typescript", label: "TypeScript", hint: "Every exercise" },
    { value: "python", label: "Python", hint: "The core exercises" },
  ],
};
