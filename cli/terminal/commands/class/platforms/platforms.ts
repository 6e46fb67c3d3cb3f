/** The platforms that can run an autograder: the files that each needs, and who can read them. */
export const PLATFORMS = {
  gradescope: {
    /** Maps each file to its template. */
    scripts: {
      "setup.sh": "gradescope/setup.sh.hbs",
      run_autograder: "gradescope/run_autograder.hbs",
    },
    /** The folder for kata and the packs. */
    payload: "kata-course",
    isReadByStudents: false,
    next: "Upload its autograder.zip under Configure Autograder.",
  },
  "student-repo": {
    scripts: { ".github/workflows/kata.yml": "student-repo/kata.yml.hbs" },
    // A hidden folder, so that nothing in it is mistaken for a student's attempt.
    payload: ".kata-course",
    isReadByStudents: true,
    next: "Commit its .github/ and .kata-course/ to the repository that students copy.",
  },
  "github-actions": {
    scripts: { ".github/workflows/grade-class.yml": "github-actions/grade-class.yml.hbs" },
    payload: ".kata-course",
    isReadByStudents: false,
    next: 'Commit it with submissions/ to a private repository, and run "Grade the class" there.',
  },
} as const;

export type Platform = keyof typeof PLATFORMS;
