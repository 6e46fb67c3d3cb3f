import type { ResultGroup, SearchResult } from "../../api/search.ts";
import { excerptOf } from "./excerpt.ts";
import type { Match } from "./passage.ts";

const MAX_PER_GROUP = 20;

/** Groups matches by their kind. A system that is `heldBack` appears once, and shows none of its words. */
export function groupMatches(
  matches: readonly Match[],
  heldBack: ReadonlySet<string>,
): ResultGroup[] {
  const isHeldBack = ({ passage: { system } }: Match): boolean =>
    system !== undefined && heldBack.has(system);
  const isFirstOfSystem = (match: Match): boolean =>
    matches.find(({ passage }) => passage.system === match.passage.system) === match;
  // It tells the user little, so it goes last, unless it is the very thing that they looked for.
  const goesLast = (match: Match): boolean => isHeldBack(match) && match !== matches[0];
  const listed = [
    ...matches.filter((match) => !goesLast(match)),
    ...matches.filter((match) => goesLast(match) && isFirstOfSystem(match)),
  ];
  const kinds = new Set(listed.map(({ passage }) => passage.kind));
  // The authors' API has a `Cache` and a `Clock` too, so it goes last however well it matches.
  if (kinds.delete("authoring")) kinds.add("authoring");
  return [...kinds].map((kind) => ({
    kind,
    results: listed
      .filter(({ passage }) => passage.kind === kind)
      .slice(0, MAX_PER_GROUP)
      .map((match): SearchResult => {
        const { passage, terms, fit, relevance, note } = match;
        const { address, name, page, heading, text } = passage;
        return isHeldBack(match)
          ? { isHeldBack: true, address, page, fit }
          : {
              isHeldBack: false,
              address,
              name,
              page,
              heading,
              excerpt: excerptOf(text, terms),
              fit,
              relevance,
              note,
            };
      }),
  }));
}
