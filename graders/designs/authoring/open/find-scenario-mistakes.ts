import { nodesOf } from "../../model/expressions.ts";
import type { Place } from "../../problem/definition-text.ts";
import type { DesignTask } from "../../problem/design-parts.ts";
import type { Scenario, ScenarioCall, ScenarioSetup } from "../../problem/scenario.ts";
import { callsIn } from "../../problem/scenario-calls.ts";
import { parseValue } from "../../syntax/checks/parse-check.ts";
import { didYouMean } from "../../text/did-you-mean.ts";
import type { PlacedProblem } from "./parse-system.ts";

/** Reports the names in a problem's scenarios that refer to nothing. A grade could not run such a scenario. */
export function findScenarioMistakes(task: DesignTask): PlacedProblem[] {
  const { scenarioSetup: setup, challenges = [] } = task;
  const ofChallenges = challenges.flatMap(({ id, scenarios }) => {
    const place = ["design", "challenges", id, "scenarios"];
    if (scenarios === undefined) return [];
    if (setup === undefined) return mistake(place, "needs design.scenarioSetup.");
    return scenarios.flatMap((scenario, at) =>
      scenarios.findIndex((it) => it.id === scenario.id) < at
        ? mistake(place, `two scenarios have the ID "${scenario.id}".`)
        : inScenario(scenario, setup, [...place, scenario.id]),
    );
  });
  return [...(setup ? inSetup(setup, task) : []), ...ofChallenges];
}

function inSetup(setup: ScenarioSetup, task: DesignTask): PlacedProblem[] {
  const { inputs, requests, rowsFor, jobInputs = [], effects = {} } = setup;
  const at = (...keys: Place): Place => ["design", "scenarioSetup", ...keys];
  // A list of lists is left out, so no `listOf` can lead back to itself.
  const items = Object.keys(inputs).filter((name) => inputs[name]?.listOf === undefined);
  const fixed = Object.keys(inputs).filter((name) => inputs[name]?.expression === undefined);
  const [names, signed] = [Object.keys(inputs), Object.keys(requests)];
  return [
    ...Object.entries(inputs).flatMap(([name, { listOf, returnedBy, sameKindAs, expression }]) => [
      ...unknown(
        [sameKindAs],
        items,
        "an input that is not a list",
        at("inputs", name, "sameKindAs"),
      ),
      ...unknown(
        namesIn(expression),
        fixed,
        "an input without an expression",
        at("inputs", name, "expression"),
      ),
      ...unknown([listOf], items, "an input that is not a list", at("inputs", name, "listOf")),
      ...unknown([returnedBy], signed, SIGNED, at("inputs", name, "returnedBy")),
    ]),
    ...Object.entries(requests).flatMap(([id, signature]) => [
      ...unknown([id], Object.keys(task.requests), "a request", at("requests", id)),
      ...unknown(signature.inputs, names, "an input", at("requests", id, "inputs")),
      ...unknown([signature.follows], signed, SIGNED, at("requests", id, "follows")),
      ...unknown(
        [signature.answers],
        Object.keys(effects),
        "an effect",
        at("requests", id, "answers"),
      ),
    ]),
    ...Object.entries(effects).flatMap(([name, effect]) => [
      ...unknown(effect.in, [...signed, "job"], SIGNED, at("effects", name, "in")),
      ...unknown(effect.carries, names, "an input", at("effects", name, "carries")),
    ]),
    ...unknown(jobInputs, names, "an input", at("jobInputs")),
    ...unknown(rowsFor, names, "an input", at("rowsFor")),
  ];
}

function namesIn(expression: string | undefined): string[] {
  const nodes = expression === undefined ? [] : nodesOf(parseValue(expression));
  return nodes.flatMap((it) =>
    it.kind === "param" || it.kind === "column" ? it.name : it.kind === "unknown" ? it.text : [],
  );
}

const SIGNED = "a request in scenarioSetup";

function inScenario(scenario: Scenario, setup: ScenarioSetup, place: Place): PlacedProblem[] {
  const calls = callsIn(scenario);
  const { effects = {} } = setup;
  const ofEffects = (["never", "must"] as const).flatMap((key) =>
    scenario[key]
      .flatMap(({ of }) => of)
      .filter((it) => "effect" in it)
      .flatMap(({ effect, by, with: values = {} }) => [
        ...unknown([effect], Object.keys(effects), "an effect", [...place, key]),
        ...unknown(
          [by],
          calls.map((it) => it.by),
          "a caller",
          [...place, key],
        ),
        ...unknown(Object.keys(values), effects[effect]?.carries ?? [], `carried by ${effect}`, [
          ...place,
          key,
        ]),
      ]),
  );
  const ofCall = ({ call, with: values = {} }: ScenarioCall): PlacedProblem[] => {
    const steps = [...place, "steps"];
    const { inputs } = setup.requests[call] ?? {};
    return inputs === undefined
      ? unknown([call], Object.keys(setup.requests), SIGNED, steps)
      : unknown(Object.keys(values), inputs, `an input of ${call}`, steps);
  };
  const ofWaits = scenario.steps
    .flatMap((it) => ("race" in it ? it.race.flat() : it))
    .flatMap((it) => ("wait" in it ? Object.keys(it.with ?? {}) : []));
  const unmatched = (["never", "must"] as const).flatMap((key) =>
    scenario[key]
      .flatMap(({ of }) => of)
      .flatMap((it) => ("effect" in it ? [] : it))
      .filter(({ call, by }) =>
        calls.every((it) => it.call !== (call ?? it.call) || it.by !== (by ?? it.by)),
      )
      .flatMap((it) => mistake([...place, key], `${JSON.stringify(it)} matches no call.`)),
  );
  return [
    ...unknown([scenario.onlyWith], Object.keys(setup.inputs), "an input", [...place, "onlyWith"]),
    ...unknown(
      [scenario.onlyIfPolling],
      calls.map(({ call }) => call),
      "a request that the scenario calls",
      [...place, "onlyIfPolling"],
    ),
    ...unknown([scenario.needs], Object.keys(setup.inputs), "an input", [...place, "needs"]),
    ...unknown(Object.keys(scenario.with ?? {}), Object.keys(setup.inputs), "an input", [
      ...place,
      "with",
    ]),
    ...calls.flatMap(ofCall),
    ...unknown(ofWaits, setup.jobInputs ?? [], "an input of the jobs", [...place, "steps"]),
    ...ofEffects,
    ...unmatched,
  ];
}

function unknown(
  names: readonly (string | undefined)[],
  known: readonly string[],
  what: string,
  place: Place,
): PlacedProblem[] {
  return names.flatMap((name) =>
    name === undefined || known.includes(name)
      ? []
      : mistake(place, `"${name}" is not ${what}.${didYouMean(name, known)}`),
  );
}

function mistake(place: Place, text: string): PlacedProblem[] {
  return [{ place, message: `${place.join(".")}: ${text}` }];
}
