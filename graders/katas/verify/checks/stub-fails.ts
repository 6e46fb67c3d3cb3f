import type { EvidenceCheck } from "../evidence.ts";

/** The stub fails every property that has points. */
export const stubFails: EvidenceCheck = {
  id: "stub-fails",
  find({ kata: { stub }, declared, first }) {
    const records = first.get(stub.name)?.records ?? [];
    const held = new Set(records.filter(({ outcome }) => outcome === "held").map(({ id }) => id));
    const isSolved = declared.every(
      ({ id, points, polish }) => points === 0 || polish || held.has(id),
    );
    return declared
      .filter(({ id, points }) => points > 0 && held.has(id))
      .map(({ id }) => ({
        check: "stub-fails",
        file: stub.file,
        line: 1,
        message: `the stub passes ${id}`,
        fix: "Let the stub only throw, and make the property check a result of the subject.",
        about: id,
        ...(isSolved && { isHarmful: true }),
      }));
  },
};
