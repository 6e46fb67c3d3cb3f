import { QUANTITIES } from "../quantity/quantity-notes.ts";
import { API } from "./api.ts";
import { DATA_MODEL } from "./data-model.ts";
import { ESTIMATES } from "./estimates.ts";
import { OLD_FORMATS } from "./old-formats.ts";
import { READING } from "./reading.ts";
import { RULINGS } from "./rulings.ts";
import { SHEET } from "./sheet.ts";

/** The wording of every rule, by the rule's ID. Scripts see the IDs in `--json`, so an ID never changes. */
export const CATALOG = {
  ...QUANTITIES,
  ...ESTIMATES,
  ...SHEET,
  ...READING,
  ...API,
  ...DATA_MODEL,
  ...OLD_FORMATS,
  ...RULINGS,
};
