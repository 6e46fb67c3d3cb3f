import { createContext } from "react";

/** The worksheet sections to hide, because a human interviewer discloses them. */
export const WithheldSections = createContext<readonly string[]>([]);
