import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Check, distinct, type Finding } from "../check.ts";
import type { Rule } from "../rule.ts";
import { brokenBypasses, BYPASS_MESSAGES } from "./bypasses.ts";
import {
  CLIENT_ACCESS_MESSAGES,
  clientValues,
  leakedSecrets,
  uncheckedSecrets,
} from "./client-access.ts";
import { ID_LIST_MESSAGES, unresolvedIds } from "./id-lists.ts";
import { LIMITED_READ_MESSAGES, limitedReads } from "./limited-reads.ts";
import { RANKING_MESSAGES, rankingFindings, uncheckedRankings } from "./rankings.ts";
import { missingSources, SOURCE_MESSAGES, unwrittenData } from "./sources.ts";
import { missingTotalColumns, overwrittenTotals, TOTAL_MESSAGES } from "./totals.ts";
import { requestsAmong, unknowns } from "../evidence.ts";

const MESSAGES = {
  ...SOURCE_MESSAGES,
  ...ID_LIST_MESSAGES,
  ...LIMITED_READ_MESSAGES,
  ...TOTAL_MESSAGES,
  ...RANKING_MESSAGES,
  ...BYPASS_MESSAGES,
  ...CLIENT_ACCESS_MESSAGES,
};

export const DATA_FLOW_RULE: Rule<typeof MESSAGES> = {
  title: "Data comes from its sources, and reaches only those who may see it",
  topic: "dataFlow",
  statement:
    "A request or a job knows only what it is given or has read, so draw the steps that write and read whatever you rely on.",
  stage: "design",
  needsAllRequests: true,
  check: checkDataFlow,
  evidence: ({ blueprint }) => [
    ...unknowns(
      [uncheckedRankings, uncheckedSecrets, unwrittenData].flatMap((list) => list(blueprint)),
    ),
    ...requestsAmong(blueprint.routes).flatMap((route) => limitedReads(blueprint, route)),
  ],
  messages: MESSAGES,
  checks: {
    dataFlow: {
      tests: "Totals, rankings and lists get all of their input, and secrets stay on the servers.",
      interview: {
        order: 36,
        hint: "Take one value in a response, and trace it backward. What did each server on the way know?",
        worked:
          "A server knows only what it was sent or has read, and each machine sees only its own share.",
        defersToRule: true,
      },
    },
  },
};

/** Checks the steps against the design problem's `dataFlow` section. Returns the check only if it fails. */
function checkDataFlow(blueprint: Blueprint): Check[] {
  const inRoutes = blueprint.routes.flatMap((route) => findingsIn(blueprint, route));
  const faults = distinct([
    ...missingSources(blueprint),
    ...missingTotalColumns(blueprint),
    ...inRoutes,
  ]);
  return faults.length === 0
    ? []
    : [{ id: "dataFlow", label: "Where data comes from and goes", weight: 0, faults }];
}

function findingsIn(blueprint: Blueprint, route: Route): Finding[] {
  const {
    totals = [],
    rankings = [],
    bypasses = [],
    secrets = [],
    serverValues = [],
  } = blueprint.task.dataFlow ?? {};
  return [
    ...unresolvedIds(blueprint, route),
    ...totals.flatMap((it) => overwrittenTotals(blueprint, route, it)),
    ...rankings.flatMap((it) => rankingFindings(blueprint, route, it)),
    ...bypasses.flatMap((it) => brokenBypasses(blueprint, route, it)),
    ...secrets.flatMap((it) => leakedSecrets(blueprint, route, it)),
    ...serverValues.flatMap((it) => clientValues(blueprint, route, it)),
  ];
}
