import { createHash } from "node:crypto";
import { referenceHash, specHash } from "../katas/catalog/hash/spec-hash.ts";
import type { Kata } from "../model/kata.ts";
import { oneLine } from "../model/one-line.ts";
import type { Sources } from "../katas/grading/batch/grading-worker.ts";
import type { ClassState } from "./class-state.ts";
import { distinctNames } from "./distinct-names.ts";
import type { Submission } from "./intake/read-submissions.ts";
import { type Authored, findSimilar } from "./similar/find-similar.ts";

/** One attempt to grade. Students with identical files share a task. */
export interface Task extends Sources {
  readonly slug: string;
  /** A hash of everything that determines the grade: attempt, spec, reference and seed. */
  readonly key: string;
}

export interface ClassPlan extends Pick<ClassState, "katas" | "students" | "similar"> {
  /** Grouped by kata, in the same order on every machine. */
  readonly tasks: readonly Task[];
}

export function planClass(
  katas: readonly Kata[],
  submissions: readonly Submission[],
  freshSeed: number,
): ClassPlan {
  const distinct = distinctNames();
  const teams = submissions.map(({ owners, attempts }) => ({
    attempts,
    members: owners.map((owner): ClassState["students"][number] => {
      return { ...owner, student: distinct(oneLine(owner.student) || "unnamed"), attempts: {} };
    }),
  }));
  const tasks = new Map<string, Task>();
  const similar = katas.flatMap((kata) => {
    const judge = [kata.slug, specHash(kata), referenceHash(kata), freshSeed];
    const authored: Authored[] = [];
    for (const { attempts, members } of teams) {
      const found = attempts.get(kata.slug);
      if (found === undefined) continue;
      if ("status" in found) {
        for (const member of members) member.attempts[kata.slug] = found;
        continue;
      }
      const { snapshot, file, note, remarks } = found;
      const key = digest([...judge, snapshot.hash]).toString("hex", 0, 16);
      tasks.set(key, { key, slug: kata.slug, kata, files: snapshot.files });
      const attempt = { key, file, ...(note !== undefined && { note, remarks: [...remarks] }) };
      for (const member of members) member.attempts[kata.slug] = attempt;
      authored.push({
        student: members.map(({ student }) => student).join(" and "),
        source: snapshot.files.map(([, content]) => content.toString()).join("\n"),
      });
    }
    return findSimilar(kata, authored);
  });
  return {
    katas: katas.map((kata) => {
      return {
        slug: kata.slug,
        specHash: specHash(kata),
        isAdvisory: kata.pack?.isForStudents === true,
      };
    }),
    students: teams.flatMap(({ members }) => members),
    similar,
    tasks: [...tasks.values()],
  };
}

/** A seed that no student can predict, and that every shard can compute independently. */
export function seedOfClass(submissions: readonly Submission[]): number {
  return digest(submissions.map(submissionFingerprint)).readUInt32BE() >>> 1;
}

/** A string that changes whenever the submission does. */
export function submissionFingerprint({ owners, attempts }: Submission): string {
  const hashes = [...attempts.values()].map((it) =>
    "status" in it ? it.status : it.snapshot.hash,
  );
  return JSON.stringify([owners.map(({ student }) => student), hashes]);
}

function digest(value: unknown): Buffer {
  return createHash("sha256").update(JSON.stringify(value)).digest();
}
