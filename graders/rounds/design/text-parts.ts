/** The parts of a sheet that are written as text. Reading a log needs their names, but not the sheet's editor. */
export const TEXT_PARTS = ["dataModel", "api"] as const;
