import { allSubjects, type EvidenceCheck } from "../evidence.ts";

/** No subject modifies a shared built-in: a grade would report tampering and judge nothing. */
export const builtIns: EvidenceCheck = {
  id: "built-ins",
  find({ kata, first }) {
    return allSubjects(kata).flatMap(({ name, file }) => {
      const [what] = first.get(name)?.tampered ?? [];
      if (what === undefined) return [];
      return [
        {
          check: "built-ins",
          file,
          line: 1,
          message: `${name} changes ${what}: a grade treats that as tampering, and checks no property`,
          fix: 'Keep the bug within its own objects. Beware of keys such as "__proto__" and "constructor".',
          about: name,
        },
      ];
    });
  },
};
