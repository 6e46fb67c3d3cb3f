import { QUANTITIES } from "../quantity/quantity-notes.ts";
import { ANSWERS } from "./answers.ts";
import { API } from "./api.ts";
import { COST } from "./cost.ts";
import { CRASHES } from "./crashes.ts";
import { DATA_MODEL } from "./data-model.ts";
import { EDITIONS } from "./editions.ts";
import { ESTIMATES } from "./estimates.ts";
import { FORMAT_2_RULES } from "./format-2-rules.ts";
import { FRESHNESS } from "./freshness.ts";
import { KEYS } from "./keys.ts";
import { LATENCY } from "./latency.ts";
import { LOAD } from "./load.ts";
import { OLD_FORMATS } from "./old-formats.ts";
import { OUTAGES } from "./outages.ts";
import { PROPOSALS } from "./proposals.ts";
import { RACES } from "./races.ts";
import { READING } from "./reading.ts";
import { REMEDIES } from "./remedies.ts";
import { REQUESTS } from "./requests.ts";
import { RETRIES } from "./retries.ts";
import { ROUNDS } from "./rounds.ts";
import { ROUTING } from "./routing.ts";
import { RULINGS } from "./rulings.ts";
import { SHEET } from "./sheet.ts";
import { SIZES } from "./sizes.ts";
import { STEP_QUESTIONS } from "./step-questions.ts";

/** The wording of every rule, by the rule's ID. Scripts see the IDs in `--json`, so an ID never changes. */
export const CATALOG = {
  ...ANSWERS,
  ...API,
  ...COST,
  ...CRASHES,
  ...DATA_MODEL,
  ...EDITIONS,
  ...ESTIMATES,
  ...FORMAT_2_RULES,
  ...FRESHNESS,
  ...KEYS,
  ...LATENCY,
  ...LOAD,
  ...OLD_FORMATS,
  ...OUTAGES,
  ...PROPOSALS,
  ...QUANTITIES,
  ...RACES,
  ...READING,
  ...REMEDIES,
  ...REQUESTS,
  ...RETRIES,
  ...ROUNDS,
  ...ROUTING,
  ...RULINGS,
  ...SHEET,
  ...SIZES,
  ...STEP_QUESTIONS,
};
