import type { Assignment } from "../../task/assignment.ts";

/** What a design is judged against. */
export type Subject = Assignment;
