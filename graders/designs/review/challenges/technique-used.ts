import type { Calculation } from "../../calculate/calculation.ts";
import { stepOf } from "../../design/design.ts";
import type { Challenge, Coverage } from "../../task/challenge.ts";
import { techniquesIn, type TechniqueUsed } from "./techniques-in.ts";

/** The technique with which a design meets a challenge: one that the challenge lists, or else one that prevents its main failure. */
export function techniqueUsed(
  calculation: Calculation,
  { requests, covers, techniques }: Challenge,
  uses = techniquesIn(calculation),
): TechniqueUsed | undefined {
  const { routes, task } = calculation.blueprint;
  const own = routes.filter(({ request = "" }) => requests.includes(request));
  const data = own.flatMap(({ hops }) => hops.map(({ name }) => name)).filter(Boolean);
  const isCovered = ({ prevents, hop, route }: TechniqueUsed, cover: Coverage): boolean => {
    const isHot = task.hotKeys.some(({ step }) => step === stepOf(hop));
    return (
      (cover.in ?? requests).includes(route.request ?? "job") &&
      cover.data?.includes(hop.name) !== false &&
      cover.findings.some((it) => prevents.includes(it) && (it !== "hotKey" || isHot))
    );
  };
  // Jobs and fan-outs work for the requests that use their data.
  const nearby = uses.filter(
    ({ name, hop, route }) =>
      own.includes(route) || (/job|fan-out/.test(name) && data.includes(hop.name)),
  );
  const main = nearby.filter((it) => covers[0] && isCovered(it, covers[0]));
  // The first guard that two rivals meet decides their race.
  const guards = main.filter(({ prevents }) => prevents.includes("race"));
  const contested = guards.filter(({ route, hop }) => route.task?.contested.includes(hop.name));
  const [guard] = (contested.length > 0 ? contested : guards).toSorted(
    (a, b) => a.hop.line - b.hop.line,
  );
  const mainFailure = covers[0]?.findings[0] ?? "";
  if (guard && mainFailure === "race") return guard;
  const listedUses = techniques.flatMap((listed) => {
    const named = nearby.filter(({ terms }) =>
      terms.some((it) => ` ${listed} `.includes(` ${it} `)),
    );
    return named.find((it) => covers.some((cover) => isCovered(it, cover))) ?? named[0] ?? [];
  });
  const remedy = listedUses.find((it) => main.includes(it) && it.prevents.includes(mainFailure));
  return remedy ?? listedUses[0] ?? main[0];
}
