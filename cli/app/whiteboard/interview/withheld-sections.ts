import { createContext } from "react";

/** The sections of the sheet that are not shown, because a person who leads the round discloses them. */
export const WithheldSections = createContext<readonly string[]>([]);
