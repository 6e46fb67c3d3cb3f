/** The rules leave a new backend's position open, so referees judge each pick by the earlier ones. */
import { equal, stringify } from "kata/harness";
import { judgePicks, unlessAmong } from "../pools/picks.ts";
import type { Referee } from "../pools/referee.ts";
import type { Setup } from "./inputs.ts";

interface Observer {
  readonly onChange: (id: string) => void;
  /** Returns what was expected instead, if anything. */
  readonly onPick: (picked: string) => string | undefined;
}

/** Keeps `members` up to date, and tells the observer of each change and each pick. */
function following(observe: (members: ReadonlySet<string>) => Observer): Referee<Setup> {
  return ({ ids }) => {
    const members = new Set(ids);
    const { onChange, onPick } = observe(members);
    return (step, answer) => {
      const [id, { size }] = [step.args[0] as string, members];
      if (step.method === "add") members.add(id);
      if (step.method === "remove") members.delete(id);
      if (members.size !== size) onChange(id);
      judgePicks(step, answer, onPick);
    };
  };
}

/** Rule 2: any `size` consecutive picks contain every member. */
export const everyoneInEachWindow = following((members) => {
  let picks: string[] = [];
  return {
    onChange: () => (picks = []),
    onPick: (picked) => {
      picks = [...picks, picked].slice(-members.size);
      const missing = [...members].find((id) => !picks.includes(id));
      if (picks.length < members.size || missing === undefined) return undefined;
      return `${stringify(missing)}, which is not among the last picks, ${stringify(picks)}`;
    },
  };
});

/** Rules 1, 3 and 5: any two members alternate. */
export const inTurn = following((members) => {
  /** For each member, those that must be picked before it. */
  const waitsFor = new Map([...members].map((id, i, all) => [id, new Set(all.slice(0, i))]));
  return {
    onChange: (id) => {
      waitsFor.set(id, new Set());
      for (const before of waitsFor.values()) before.delete(id);
    },
    onPick: (picked) => {
      if (!members.has(picked)) return undefined;
      const [skipped] = waitsFor.get(picked)!;
      if (skipped !== undefined) return `${stringify(skipped)} before ${stringify(picked)}`;
      waitsFor.set(picked, new Set(members));
      for (const before of waitsFor.values()) before.delete(picked);
      return undefined;
    },
  };
});

/** Rule 4: a new backend is among the next `size` picks. */
export const newcomersSoon = following((members) => {
  const waiting = new Set<string>();
  let picks = 0;
  return {
    onChange: (id) => {
      if (members.has(id)) waiting.add(id);
      else waiting.delete(id);
      picks = 0;
    },
    onPick: (picked) => {
      waiting.delete(picked);
      picks += 1;
      const [late] = waiting;
      if (picks < members.size || late === undefined) return undefined;
      return `the newcomer ${stringify(late)}, ${picks} picks after the last change`;
    },
  };
});

/** Rules 5 and 6: only members are picked. */
export const membersOnly = following((members) => ({
  onChange: () => undefined,
  onPick: (picked) => unlessAmong([...members], picked),
}));

/** Rule 6: `add`, `remove` and `size` answer as for a set. */
export const likeSet: Referee<Setup> = ({ ids }) => {
  const members = new Set(ids);
  return ({ method, args }, answer) => {
    const id = args[0] as string;
    if (method === "add") equal(answer, members.size < members.add(id).size, "");
    if (method === "remove") equal(answer, members.delete(id), "");
    if (method === "size") equal(answer, members.size, "");
  };
};
