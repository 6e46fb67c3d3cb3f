/** Introduces a kata's spec to a candidate who has solved it. Markdown. */
export const ABOUT_SPEC: string =
  "The spec is the set of tests that graded your code. They are property tests, written with " +
  "[fast-check](https://fast-check.dev): each states a rule, tries it on many generated inputs, and shrinks " +
  "an input that fails. `kata/harness` wraps fast-check, and your own tests may import both.";
