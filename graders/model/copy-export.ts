/** The export through which the grader's bundle of a subject makes a fresh copy of itself. */
export const COPY_EXPORT = "__kataCopy";
