import { gradeOnce, simulationKatas } from "./grade-once.ts";

/** How long each simulation spec takes on its reference, including worker startup, in ms. */
export function specTimes(): { slug: string; ms: number }[] {
  const katas = simulationKatas();
  return katas.map(({ slug, reference }) => {
    const { properties, times } = gradeOnce(slug, reference.file);
    const broken = properties.find(({ outcome }) => outcome !== "held");
    if (broken !== undefined) throw new Error(`the reference of ${slug} breaks ${broken.id}`);
    return { slug, ms: times.propertiesMs };
  });
}
